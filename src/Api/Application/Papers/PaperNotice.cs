using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using static System.Net.WebUtility;

namespace Procedures.Api.Application.Papers;

/// <summary>What has happened to a paper since it was made.</summary>
/// <param name="RevokedBy">the number of the paper that has revoked it in the register</param>
/// <param name="Outdated">the corrections that changed what it states, but have no paper of their own</param>
internal sealed record PaperUpdates(
    string? RevokedBy,
    IReadOnlyList<PaperView> Corrections,
    IReadOnlyList<LaterCorrection> Outdated,
    IReadOnlyList<VoidRow> VoidRows,
    IReadOnlyList<MinutesChange> Changes
);

/// <summary>
/// What the reader of a paper must know, though its frozen text does not say it. A notice is printed above the letterhead, and a file repeats
/// its title at the foot of every page.
/// </summary>
/// <param name="Title">a few words without a full stop; they are printed in a frame</param>
/// <param name="Detail">a sentence below the frame</param>
public sealed record PaperNotice(Text Title, Text? Detail = null)
{
    private static readonly PaperNotice Reworded = new(
        new Text("Lời văn có thể khác bản đã ký", "The wording may differ from the signed original"),
        new Text(
            "Bản này được lưu sau một lần nâng cấp phần mềm, theo mẫu mới hơn. Bản đã ký là bản có giá trị.",
            "This copy was stored after an upgrade, with a newer template. The signed original takes precedence."
        )
    );

    /// <summary>In Vietnamese, like the paper.</summary>
    public string Html
    {
        get
        {
            var detail = Detail is { } sentence ? $"<p><small><em>{HtmlEncode(sentence.Vi)}</em></small></p>" : "";
            return $"""<p class="void">{HtmlEncode(Title.Vi)}</p>{detail}""";
        }
    }

    public string GetText(Language language) => $"{Title.In(language)}. {Detail?.In(language)}".TrimEnd();

    /// <summary>Returns every notice of a paper. A new kind of notice is added here.</summary>
    internal static IEnumerable<PaperNotice> ListFor(CasePaper paper, PaperContent content, PaperUpdates updates)
    {
        if (updates.VoidRows.Count > 0)
            yield return PartlyVoid(updates.VoidRows);
        else if (paper.LapsedOn is { } day)
            yield return new(
                new Text($"Hết hiệu lực từ ngày {day.Print()}", $"No longer in force as of {day.Print()}")
            );
        if (updates.RevokedBy is { } other)
            yield return new(new Text($"Đã bị văn bản số {other} bãi bỏ", $"Revoked by no. {other}"));
        if (content.IsReworded)
            yield return Reworded;
        if (updates.Corrections.Count > 0)
            yield return Corrected(updates.Corrections);
        if (updates.Outdated.Count > 0)
            yield return Outdated(updates.Outdated);
        if (updates.Changes.Count > 0)
            yield return Changed(updates.Changes);
    }

    internal static PaperNotice PartlyVoid(IReadOnlyList<VoidRow> rows) =>
        new(
            new("Hết hiệu lực một phần", "Parts no longer in force"),
            Joined([.. rows.Select(SentenceOf), new("Các phần khác vẫn có hiệu lực.", "The rest remains in force.")])
        );

    private static Text SentenceOf(VoidRow row)
    {
        var since = row.Since.Print();
        var instead = row.ReplacedBy is { } paper
            ? new Text(
                $", được thay bằng văn bản số {paper.Number} ngày {paper.Date.Print()}",
                $"; it was replaced by no. {paper.Number}, dated {paper.Date.Print()}"
            )
            : new Text("", "");
        return new(
            $"Phần về {row.Name} hết hiệu lực từ ngày {since}{instead.Vi}.",
            $"The entry for {row.Name} ceased to apply on {since}{instead.En}."
        );
    }

    private static PaperNotice Changed(IReadOnlyList<MinutesChange> changes) =>
        new(new("Biên bản đã được sửa", "These minutes have been corrected"), Joined([.. changes.Select(SentenceOf)]));

    private static Text SentenceOf(MinutesChange corrected)
    {
        var (label, was, now) = corrected.Change;
        var what = corrected.Row is null ? label : $"{label} ({corrected.Row})";
        var day = corrected.On.Print();
        return new(
            $"{what}: “{was}” sửa thành “{now}” ngày {day}.",
            $"{what}: “{was}” was changed to “{now}” on {day}."
        );
    }

    private static Text Joined(Text[] sentences) =>
        new(
            string.Join(' ', sentences.Select(sentence => sentence.Vi)),
            string.Join(' ', sentences.Select(sentence => sentence.En))
        );

    private static PaperNotice Outdated(IReadOnlyList<LaterCorrection> corrections) =>
        new(
            new("Nội dung đã được sửa trong hồ sơ", "Details in this paper have been corrected in the records"),
            Joined([.. corrections.OrderBy(correction => correction.On).Select(SentenceOf).Distinct()])
        );

    private static Text SentenceOf(LaterCorrection correction) =>
        correction.Change is { } change
            ? SentenceOf(new MinutesChange(correction.On, Row: null, change))
            : new(
                $"Sửa ngày {correction.On.Print()}. Nội dung đúng ghi trong lịch sử hồ sơ.",
                $"Corrected on {correction.On.Print()}. See the case history for the correct details."
            );

    private static PaperNotice Corrected(IReadOnlyList<PaperView> corrections)
    {
        var names = corrections.Select(NameOf).Distinct().ToList();
        var vietnamese = string.Join("; ", names.Select(name => name.Vi));
        var english = string.Join("; ", names.Select(name => name.En));
        return new(
            new("Văn bản đã được đính chính", "This paper has been corrected"),
            new(
                $"Đọc cùng bản đính chính kèm theo ({vietnamese}).",
                $"Read it together with the correction ({english})."
            )
        );
    }

    private static Text NameOf(PaperView correction)
    {
        var day = correction.Date.Print();
        return correction.Number is { } number
            ? new($"số {number} ngày {day}", $"no. {number}, dated {day}")
            : new($"ngày {day}", $"dated {day}");
    }
}
