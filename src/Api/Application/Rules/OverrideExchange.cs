using System.Text;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Overrides;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>A line of a file in the preview of an import.</summary>
/// <param name="Id">its place in the file, from 0</param>
/// <param name="Words">its content; null: the shipped content applies again</param>
/// <param name="Known">the same entry exists here already</param>
/// <param name="Replaces">who entered the override that it replaces for the same day, and when</param>
/// <param name="Fault">why it cannot be imported</param>
public sealed record OverrideLineView(
    int Id,
    string Kind,
    string Key,
    string Name,
    DateOnly From,
    DateOnly? To,
    string? Words,
    string? Now,
    bool Known,
    string? Replaces,
    string? Fault
);

/// <summary>
/// Exports an office's overrides as one file for another installation. Imports such a file, or shipped files that were edited by hand.
/// </summary>
[Singleton]
public sealed class OverrideExchange(ReferenceDataCache referenceData, CaseClock clock, OverrideCommands commands)
{
    /// <summary>More than all templates and rules together, plus the overhead of a form.</summary>
    public const int MaxBytes = 3 * 1024 * 1024;

    private static readonly Refusal Unreadable = new(
        "unreadable-file",
        "Tệp này không phải tệp quy định: cần tệp đã xuất ở trang này, hoặc tệp trong thư mục workflows/rules, workflows/templates.",
        "This is not a rules file. Choose a file exported from this page, or one from workflows/rules or "
            + "workflows/templates."
    );
    private static readonly Refusal NothingChosen = new(
        "nothing-chosen",
        "Đề nghị chọn ít nhất một dòng.",
        "Select at least one row."
    );

    /// <summary>Everything that the office wrote, as one file.</summary>
    public (byte[] Content, string Name) Export()
    {
        var current = referenceData.Current;
        return (
            Encoding.UTF8.GetBytes(
                OverrideFile.Write(current.Overrides, current.Directory.NameOf(current.Directory.Root), clock.Today)
            ),
            $"quy-dinh-{clock.Today:yyyy-MM-dd}.json"
        );
    }

    /// <summary>Previews what a file would import. Nothing is written.</summary>
    public async Task<Result<OverrideLineView[]>> PreviewAsync(
        Viewer viewer,
        string name,
        string text,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (!viewer.MayEditRules())
            return Refusal.NotAllowed;
        var current = await referenceData.RefreshAsync(cancel);
        var context = current.ContextOn(clock.Today);
        return OverrideFileReader.Read(name, text, current, clock.Today, (_, _) => true) is { } lines
            ? lines.Select((line, index) => ToLineView(line, index, context, language)).ToArray()
            : Unreadable;
    }

    /// <summary>Enters the chosen lines, all of them or none. Returns how many.</summary>
    /// <param name="chosen">their positions in the file; null: all lines that are new and valid</param>
    /// <param name="reason">the reason; required if a line has none of its own</param>
    public async Task<Result<int>> ImportAsync(
        Viewer viewer,
        string name,
        string text,
        IReadOnlyCollection<int>? chosen,
        string? reason,
        CancellationToken cancel = default
    )
    {
        if (!viewer.MayEditRules())
            return Refusal.NotAllowed;
        var current = await referenceData.RefreshAsync(cancel);
        var proposals = OverrideFileReader.Read(name, text, current, clock.Today, (_, index) =>
            chosen?.Contains(index) != false
        );
        if (proposals is not { } lines)
            return Unreadable;
        var toImport = lines
            .Where((line, index) => line is { Fault: null, IsKnown: false } && chosen?.Contains(index) != false)
            .ToArray();
        if (toImport.Length == 0)
            return NothingChosen;
        if (Remarks.TooLong(reason) is { } tooLong)
            return tooLong;
        if (string.IsNullOrWhiteSpace(reason) && toImport.Any(line => line.Reason.Length == 0))
            return Remarks.NoReason;
        var refusal = await EnterAsync(viewer, toImport, reason, cancel);
        return refusal is null ? toImport.Length : refusal;
    }

    /// <summary>Enters lines that have no error, all of them or none.</summary>
    internal Task<Refusal?> EnterAsync(
        Viewer viewer,
        ProposedOverride[] toImport,
        string? reason,
        CancellationToken cancel
    )
    {
        var context = referenceData.Current.ContextOn(clock.Today);
        return commands.AddAsync(
            viewer,
            [
                .. toImport.Select(line => new OverrideEntry(0, line.Kind, line.Key, line.From, line.To, line.Content)
                {
                    Basis = line.Basis,
                    State = line.State,
                    Reason = string.IsNullOrWhiteSpace(reason) ? line.Reason : reason.Trim(),
                    Over = context.Find(OverrideKinds.Find(line.Kind)!, line.Key)?.ShippedAsJson,
                    ByName = viewer.Name,
                    At = clock.Now,
                }),
            ],
            lastSeenEntry: null,
            cancel
        );
    }

    private static OverrideLineView ToLineView(
        ProposedOverride line,
        int index,
        OverrideContext context,
        Language language
    )
    {
        var kind = OverrideKinds.Find(line.Kind);
        var item = kind is null ? null : context.Find(kind, line.Key);
        var inForce = item?.On(line.From);
        var name = line.Key;
        if (kind is not null && line.Fault is null && (line.Content ?? inForce?.Content) is { } latest)
            name = kind.NameOf(line.Key, latest).In(language);
        return new(
            index,
            kind?.Name.In(language) ?? line.Kind,
            line.Key,
            name,
            line.From,
            line.To,
            kind is not null && line is { Fault: null, Content: { } content }
                ? kind.DescribeContent(line.Key, content, context).In(language)
                : null,
            inForce is null ? null : kind!.DescribeContent(line.Key, inForce.Content, context).In(language),
            line.IsKnown,
            line.Replaces is { } replaced ? $"{replaced.ByName}, {replaced.At.Day.Print()}" : null,
            line.Fault?.In(language)
        );
    }
}
