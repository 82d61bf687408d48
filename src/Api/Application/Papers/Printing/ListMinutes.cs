using Procedures.Definitions;
using Procedures.Steps;
using MergeFields = System.Collections.Generic.Dictionary<string, object?>;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// The minutes of a meeting that voted on many cases. Each case records its own chair and tellers, because nobody may
/// chair or count the vote about themselves. The heading is built from all rows, so it is the same in every case.
/// </summary>
internal sealed class ListMinutes(IReadOnlyList<MergeFields> rows)
{
    private static readonly (string Field, string Words)[] Facts =
    [
        (VoteSheetFields.Chair, "chủ trì"),
        (VoteSheetFields.MinutesTaker, "ghi biên bản"),
        (MinutesMergeFields.SecondPersonName, "xác nhận"),
        (VoteSheetFields.Present, "có mặt"),
        (VoteSheetFields.Place, "địa điểm"),
    ];

    private readonly MergeFields[] votes = [.. rows.Select(VoteOf)];

    public static bool IsListMinutes(CasePaper paper, Definition definition) =>
        paper is { Definition.List: true, Number: null }
        && definition.Nodes.GetValueOrDefault(paper.Step) is GradedVote;

    /// <summary>Returns the merge fields <c>step.*</c> of the whole meeting.</summary>
    public MergeFields BuildHeading()
    {
        var mostCommon = Facts.ToDictionary(fact => fact.Field, fact => MostCommonValue(fact.Field));
        var heading = new MergeFields(
            votes.MaxBy(vote => mostCommon.Count(fact => TextAt(vote, fact.Key) == fact.Value))!
        );
        foreach (var (field, value) in mostCommon.Where(fact => fact.Value is not null))
            heading[field] = value;

        string[] tellers =
        [
            .. votes.Select(TellersOf).OrderByDescending(names => names.Length).SelectMany(names => names).Distinct(),
        ];
        heading[GradedFields.Tellers] = tellers
            .Select((name, at) => new MergeFields { [GradedFields.Member] = name, ["no"] = at + 1 })
            .ToList();
        if (Dissents() is { Length: > 0 } dissents)
            heading[VoteSheetFields.Dissent] = dissents;

        var chair = mostCommon[VoteSheetFields.Chair];
        var taker = mostCommon[VoteSheetFields.MinutesTaker];
        var minutes = new MergeFields(heading.GetValueOrDefault("minutes") as MergeFields ?? [])
        {
            ["exceptions"] = rows.Select(row => ExceptionOf(row, mostCommon, tellers)).OfType<MergeFields>().ToList(),
            ["signers"] = Signers(tellers, votes.Prepend(heading).Select(ConfirmerOf), [chair, taker]),
        };
        minutes.Remove("taker");
        if (taker is not null && taker != chair)
            minutes["taker"] = taker;
        heading["minutes"] = minutes;
        return heading;
    }

    /// <summary>Returns the value that most rows have. In a tie, a substitute comes last.</summary>
    private string? MostCommonValue(string field) =>
        votes
            .Where(vote => TextAt(vote, field) is not null)
            .GroupBy(vote => TextAt(vote, field))
            .OrderByDescending(same => same.Count())
            .ThenBy(same => same.Any(vote => TextAt(vote, GradedFields.StandIn) == same.Key))
            .FirstOrDefault()
            ?.Key;

    /// <summary>Describes how a row differs from the heading. Null if it does not differ.</summary>
    private static MergeFields? ExceptionOf(MergeFields row, Dictionary<string, string?> mostCommon, string[] tellers)
    {
        var vote = VoteOf(row);
        var differences = Facts
            .Where(fact => TextAt(vote, fact.Field) is { } rowValue && rowValue != mostCommon[fact.Field])
            .Select(fact => $"{fact.Words}: {TextAt(vote, PrintedAs(fact.Field))}")
            .ToList();
        if (TellersOf(vote) is { Length: > 0 } rowTellers && rowTellers.Length < tellers.Length)
            differences.Add($"kiểm phiếu: {string.Join(", ", rowTellers)}");
        return differences.Count == 0
            ? null
            : new() { ["name"] = row["name"], ["words"] = string.Join("; ", differences) };
    }

    /// <summary>The second person is printed with how they confirmed.</summary>
    private static string PrintedAs(string field) =>
        field == MinutesMergeFields.SecondPersonName ? VoteSheetFields.SecondPerson : field;

    /// <summary>Somebody with two duties signs once.</summary>
    /// <param name="confirmers">the second person of the whole meeting first, and then those of the rows</param>
    private static List<MergeFields> Signers(string[] tellers, IEnumerable<string?> confirmers, string?[] signBelow) =>
        [
            .. tellers
                .Select(name => (Duty: "NGƯỜI KIỂM PHIẾU", Name: (string?)name))
                .Concat(
                    confirmers.Select(
                        (name, at) => (Duty: at == 0 ? "NGƯỜI XÁC NHẬN" : "NGƯỜI XÁC NHẬN THAY", Name: name)
                    )
                )
                .Where(signer => signer.Name is not null && !signBelow.Contains(signer.Name))
                .DistinctBy(signer => signer.Name)
                .Select(signer => new MergeFields { ["duty"] = signer.Duty, ["name"] = signer.Name }),
        ];

    /// <summary>
    /// Joins the dissenting opinions. An opinion that was not recorded for all rows names the rows that it concerns.
    /// </summary>
    private string Dissents()
    {
        var opinions =
            from row in rows
            group row["name"] by TextAt(VoteOf(row), VoteSheetFields.Dissent) into names
            where names.Key is not null
            select names.Count() == rows.Count ? names.Key : $"Về {string.Join(", ", names)}: {names.Key}";
        return string.Join('\n', opinions);
    }

    private static string? ConfirmerOf(MergeFields vote) => TextAt(vote, MinutesMergeFields.SecondPersonName);

    private static MergeFields VoteOf(MergeFields row) => row["step"] as MergeFields ?? [];

    private static string? TextAt(MergeFields mergeFields, string field) =>
        mergeFields.GetValueOrDefault(field) as string;

    private static string[] TellersOf(MergeFields vote)
    {
        var tellers = vote.GetValueOrDefault(GradedFields.Tellers) as List<MergeFields> ?? [];
        return [.. tellers.Select(teller => TextAt(teller, GradedFields.Member)).OfType<string>()];
    }
}
