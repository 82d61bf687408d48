using System.Text.RegularExpressions;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Application.Shared.Exports;

/// <summary>
/// Exports every list in the same way. Its owner, its filters, the date and who exported it are written above the rows and in the audit
/// log.
/// </summary>
[Singleton]
public sealed partial class ListExporter(IEnumerable<IListExport> lists, IDatabase database, CaseClock clock)
{
    public static readonly AuditAct Act = new("list-exported", (row, _) =>
        new(
            $"Tải về Excel {row.OtherName ?? "danh sách đảng viên"}: {row.Detail}.",
            $"Exported {row.OtherName ?? "danh sách đảng viên"} to Excel: {row.Detail}."
        )
    );

    /// <summary>Exporting more people than this requires a stated purpose.</summary>
    public const int MaxPeopleWithoutPurpose = 50;

    private const int MaxPurposeLength = 500;

    public static readonly Refusal PurposeMissing = Refusal.ForField(
        "purpose",
        "required",
        new("Đề nghị ghi danh sách dùng vào việc gì.", "Enter the purpose of the export.")
    );
    public static readonly Refusal PurposeTooLong = Refusal.ForField(
        "purpose",
        "too-long",
        new("Đề nghị ghi ngắn gọn, tối đa 500 ký tự.", "Use 500 characters or fewer.")
    );
    public static readonly Refusal TooManyLines = new(
        "too-many-lines",
        "Danh sách dài hơn một trang tính Excel (1.048.576 dòng). Đề nghị lọc bớt rồi tải lại.",
        "The list exceeds Excel's limit of 1,048,576 rows. Filter it and export again."
    );

    private readonly Dictionary<string, IListExport> lists = lists.ToDictionary(list => list.Id);

    public IEnumerable<IListExport> All => lists.Values;

    public IListExport? Find(string id) => lists.GetValueOrDefault(id);

    /// <summary>
    /// Opens a list for export, always without restricted data. Null if the viewer may not export it.
    /// </summary>
    public static ValueTask<ExportTable?> OpenAsync(
        IListExport list,
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    ) => list.OpenAsync(viewer with { HidesRestricted = true }, filter, language, cancel);

    /// <summary>Writes the workbook and records in the audit log who exported it.</summary>
    /// <param name="purpose">what a list of many people is for</param>
    /// <returns>the name of the file, or why there is none</returns>
    public async Task<Result<string>> WriteAsync(
        Viewer viewer,
        string id,
        ListFilter filter,
        string? purpose,
        Language language,
        Stream output,
        CancellationToken cancel = default
    )
    {
        if (Find(id) is not { } list || await OpenAsync(list, viewer, filter, language, cancel) is not { } export)
            return Refusals.NotFound;
        filter.RefuseUnknown();
        return await WriteAsync(viewer, list, export, purpose, language, output, cancel);
    }

    /// <summary>Exports a list that the caller has opened.</summary>
    internal async Task<Result<string>> WriteAsync(
        Viewer viewer,
        IListExport list,
        ExportTable export,
        string? purpose,
        Language language,
        Stream output,
        CancellationToken cancel
    )
    {
        purpose = purpose.TrimOrNull();
        if (purpose?.Length > MaxPurposeLength)
            return PurposeTooLong;
        var now = clock.Now;
        var rowCount = 0;
        var fileLanguage = export.IsImportable ? Language.Vietnamese : language;
        var heading = HeadingLines(list, export, viewer, now, fileLanguage).ToArray();
        using (var sheet = new SheetWriter(output, list.RowNoun.In(fileLanguage).UpperFirst(), export.Columns, heading))
            await foreach (var row in export.Rows.WithCancellation(cancel))
            {
                if (++rowCount > MaxPeopleWithoutPurpose && export.IsOfPeople && purpose is null)
                    return PurposeMissing;
                if (rowCount + heading.Length >= SheetWriter.MaxRows)
                    return TooManyLines;
                sheet.WriteRow(row);
            }
        var auditDetail = string.Join(
            "; ",
            DescribeScope(export, Language.Vietnamese)
                .Prepend(export.Title?.Vi)
                .OfType<string>()
                .Append(string.Create(CultureInfo.InvariantCulture, $"{rowCount} {list.RowNoun.Vi}"))
        );
        await AuditLog.CommitAsync(
            database,
            now,
            viewer.Person,
            viewer.Name,
            Act,
            new(Other: list.Name.Vi, Reason: purpose, Detail: auditDetail, People: export.IsOfPeople ? rowCount : null),
            cancel
        );
        string?[] nameParts = [(export.Title ?? list.RowNoun).In(fileLanguage), export.Owner?.In(fileLanguage)];
        var fileName = string.Join('_', nameParts.OfType<string>().Select(Slug).Where(part => part.Length > 0));
        return $"{fileName}_{now.Day.ToIso()}.xlsx";
    }

    /// <summary>The title of the export, such as "Danh sách hồ sơ".</summary>
    public static string TitleOf(IListExport list, ExportTable export, Language language) =>
        (export.Title ?? list.Name).In(language).UpperFirst();

    /// <summary>Returns the list's owner and its filters, in words.</summary>
    public static IEnumerable<string> DescribeScope(ExportTable export, Language language) =>
        export.Filters.Prepend(export.Owner).OfType<Text>().Select(text => text.In(language));

    private static IEnumerable<string> HeadingLines(
        IListExport list,
        ExportTable export,
        Viewer viewer,
        Instant now,
        Language language
    )
    {
        yield return TitleOf(list, export, language).ToUpperInvariant();
        if (string.Join("; ", DescribeScope(export, language)) is { Length: > 0 } scope)
            yield return scope;
        if (export.Headline is { } headline)
            yield return headline;
        yield return language.Say($"Số liệu tính đến ngày {now.Day.Print()}", $"As of {now.Day.Print()}");
        yield return language.Say(
            $"Người tải: {viewer.Name}, {DisplayFormat.Timestamp(now.InVietnam)}",
            $"Exported by {viewer.Name}, {DisplayFormat.Timestamp(now.InVietnam)}"
        );
    }

    /// <summary>For the name of a file: "chi-bo-thon-2".</summary>
    private static string Slug(string text) => NonSlugCharacters().Replace(TextFolding.Fold(text), "-").Trim('-');

    [GeneratedRegex("[^a-z0-9]+", RegexOptions.CultureInvariant)]
    private static partial Regex NonSlugCharacters();
}
