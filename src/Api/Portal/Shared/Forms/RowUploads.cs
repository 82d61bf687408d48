using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems.RowFiles;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases.History;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>The files that come with a form to fill its lists. They are read and not kept.</summary>
internal sealed class RowUploads(CaseClock clock)
{
    private const int MaxShortListRows = 10;
    public const int MaxRowsReported = 10;

    /// <summary>A form after its files were read.</summary>
    /// <param name="List">the last list that got a file; null: none did</param>
    internal sealed record Filled(JsonElement Data, FormErrors Errors, string? List = null, ImportedRows? Rows = null);

    /// <summary>The address of the page with what <see cref="RowImportReport"/> reports about a file.</summary>
    /// <param name="check">what the page checks when it opens</param>
    public static string ReportAddress(string page, string check, ImportedRows rows) =>
        Addresses.WithQuery(
            page,
            ("checked", check),
            ("read", $"{rows.Read}"),
            ("without", string.Join(',', rows.Missing)),
            ("hidden", JoinRowNumbers(rows.Hidden)),
            ("skipped", JoinRowNumbers(rows.Skipped))
        );

    /// <summary>Includes one extra number, so that the page knows that the list is truncated.</summary>
    private static string JoinRowNumbers(IEnumerable<int> rows) => string.Join(',', rows.Take(MaxRowsReported + 1));

    public static string FileInputName(string path) => "rows-file." + path;

    public static string ReplaceInputName(string path) => "rows-replace." + path;

    /// <summary>True for a list that may grow long, and whose columns can all be typed in a spreadsheet.</summary>
    public static bool CanImport(FieldView field) =>
        field is { ReadOnly: false, Ballot: null, Fields: { Count: > 1 } columns, MaxItems: null or > MaxShortListRows }
        && columns.All(column =>
            column.ReadOnly
            || column.Type switch
            {
                FieldType.File or FieldType.Repeat or FieldType.Scores => false,
                FieldType.Member or FieldType.Organisation => column.Options is { Count: > 0 },
                _ => true,
            }
        );

    public async Task<Filled> ReadAsync(
        JsonElement data,
        IEnumerable<FieldView> fields,
        IFormCollection form,
        Language language
    )
    {
        var filled = new Filled(data, FormErrors.None);
        foreach (var list in fields.Where(CanImport))
        {
            if (await ReadAsync(data, list, form) is not { } read)
                continue;
            if (read.IsRefused)
                filled = filled with { Errors = filled.Errors.With(list.Id, read.Refusal.Sentence.In(language)) };
            else
                filled = new(FormEdits.Put(filled.Data, list.Id, read.Value.Rows), filled.Errors, list.Id, read.Value);
        }
        return filled;
    }

    /// <returns>null if the user neither chose a file for this list nor asked to read one</returns>
    private async Task<Result<ImportedRows>?> ReadAsync(JsonElement data, FieldView list, IFormCollection form)
    {
        if (form.Files.GetFile(FileInputName(list.Id)) is not { } file)
        {
            if (form["act"] == $"read-rows:{list.Id}")
                return new Refusal("invalid", "Đề nghị chọn tệp.", "Choose a file.");
            return null;
        }
        var present = data.Property(list.Id) is { } rows ? JsonArray.Create(rows)! : [];
        var kept = form.ContainsKey(ReplaceInputName(list.Id)) ? [] : present;
        await using var content = file.OpenReadStream();
        var imported = await RowImport.ReadAsync(list, kept, content, clock.Today);
        if (!imported.IsRefused)
            LastRowFile.Remember(imported.Value, present);
        return imported;
    }
}
