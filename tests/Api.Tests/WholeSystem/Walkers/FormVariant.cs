using System.Text.Json;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.Walkers;

/// <summary>One way to fill in a step: the example, with another outcome or other values.</summary>
internal sealed record FormVariant(string Name)
{
    /// <summary>Chair, minutes and second person. They have to come, so a body of three always has its quorum.</summary>
    private const int MostOfficers = 3;

    public static readonly FormVariant Default = new("straight");

    /// <summary>Null: the first one that the page offers.</summary>
    public string? Outcome { get; init; }
    public string? ReturnTo { get; init; }

    /// <summary>Answers that are given before the example fills the rest.</summary>
    public Action<Screen>? Answer { get; init; }

    /// <summary>What is changed in the example.</summary>
    public Func<Screen, Task>? Change { get; init; }

    /// <summary>The outcomes that a page offers, and the counts that lead to each computed outcome.</summary>
    public static IEnumerable<FormVariant> ToOutcomes(Work work, Screen page)
    {
        var offered = page.Outcomes.Skip(1);
        var chosen = offered.Select(outcome => new FormVariant(outcome) { Outcome = outcome });
        return work.Item.Pending is null ? chosen.Concat(Counted(work, page)) : chosen;
    }

    /// <summary>Each answer to each question of a page. An answer may open another outcome, or another branch later.</summary>
    public static IEnumerable<FormVariant> ToAnswers(Work work, Screen page, Func<Field, bool> steers) =>
        from field in work.Step.Fields
        where field.Type is FieldType.Choice or FieldType.YesNo or FieldType.MultiChoice && steers(field)
        let name = FieldPath.Name(field.Id)
        from option in page.All($"input[name='{name}'], [name='{name}'] option:not([value=''])")
        let value = option.GetAttribute("value")!
        select new FormVariant($"{field.Id}={value}") { Answer = form => form.Type(name, value) };

    private static IEnumerable<FormVariant> Counted(Work work, Screen page) =>
        work.Step switch
        {
            Vote => [Typing(Vote.NotReached, AllAgainst), Typing(Vote.NoMeeting, OneCame)],
            GradedVote =>
            [
                .. page.All("[data-grade][name]")
                    .Select(box =>
                        Typing(box.GetAttribute("data-grade")!, form => AllFor(form, box.GetAttribute("name")!))
                    ),
                Typing(GradedVote.None, form =>
                {
                    AllAgainst(form);
                    form.TypeAll("[data-grade]");
                }),
                Typing(GradedVote.NoneReached, OneValid),
                Typing(GradedVote.NoMeeting, form =>
                {
                    OneCame(form);
                    OneValid(form);
                }),
            ],
            Meeting when RowsOf(page, "roll") > (work.Step.IsConfirmed ? MostOfficers : 0) =>
            [
                Typing(Meeting.NoMeeting, OnlyOfficersCame),
            ],
            Election when work.Item.Part == Election.Ballot =>
            [
                new(Election.Incomplete) { Change = NobodyElectedAsync },
                new(Election.NoMeeting) { Change = MostLeftAsync },
            ],
            _ => [],
        };

    private static FormVariant Typing(string name, Action<Screen> type) =>
        new(name)
        {
            Change = page =>
            {
                type(page);
                return Task.CompletedTask;
            },
        };

    public static Task VoteAgainstAsync(Screen page)
    {
        AllAgainst(page);
        return Task.CompletedTask;
    }

    private static void AllAgainst(Screen page)
    {
        page.Type("f.against", page.ValueOf("f.present"));
        page.Type("f.for", "0");
    }

    private static void OneCame(Screen page)
    {
        foreach (var count in (string[])["present", "issued", "collected", "valid", "for"])
            page.Type(FieldPath.Name(count), "1");
    }

    private static void AllFor(Screen page, string box)
    {
        page.TypeAll("[data-grade], [name^='f.list']");
        page.Type(box, page.ValueOf("f.present"));
    }

    private static void OneValid(Screen page)
    {
        page.TypeAll("[data-grade], [name^='f.list']");
        page.Type("f.valid", "1");
        page.Type(page.Find("[data-grade][name]")?.GetAttribute("name") ?? "", "1");
    }

    private static void OnlyOfficersCame(Screen page)
    {
        var officers = page.Filled()
            .Where(entry => entry.Key is "f.chair" or "f.minutesTaker" or "f.secondPerson")
            .Select(entry => entry.Value)
            .ToArray();
        for (var row = 0; row < RowsOf(page, "roll"); row++)
        {
            if (!officers.Contains(page.ValueOf($"f.roll[{row}].member")))
                page.Type($"f.roll[{row}].state", "absent");
        }
    }

    private static async Task NobodyElectedAsync(Screen page)
    {
        page.Type("f.valid", "1");
        page.TypeAll("[name^='f.counts'][name$='.for']", "0");
        page.Type("f.counts[0].for", "1");
        await page.ActAsync("recheck");
        page.Type("f.next", ElectionFields.Stop);
    }

    private static async Task MostLeftAsync(Screen page)
    {
        await page.ActAsync("add-row:rollChanges");
        var members = page.All("[name='f.rollChanges[0].member'] option:not([value=''])")
            .Select(option => option.GetAttribute("value"))
            .ToArray();
        var left = members.Take(members.Length / 2 + 1).Select(member => new { member, now = ElectionFields.Left });
        await TypeAsync(page, "rollChanges", JsonSerializer.SerializeToElement(left));
        // without a quorum, the page no longer asks for ballots
        await page.ActAsync("recheck");
    }

    /// <summary>Types a value as a case records it. It adds and removes rows by their buttons.</summary>
    public static async Task TypeAsync(Screen page, string path, JsonElement value)
    {
        if (value.ValueKind == JsonValueKind.Object)
        {
            foreach (var field in value.EnumerateObject())
                await TypeAsync(page, FieldPath.Under(path, field.Name), field.Value);
            // points may be typed as one sum
            if (value.TryGetProperty(Scores.Sum, out var sum))
                await TypeAsync(page, path, sum);
        }
        else if (value.ValueKind != JsonValueKind.Array)
            page.Type(FieldPath.Name(path), FormJson.ToText(value));
        else if (path == GradedFields.Votes)
        {
            page.TypeAll("[data-grade]");
            foreach (var vote in value.EnumerateArray())
                await TypeAsync(page, $"{path}.{vote.GetProperty("grade")}", vote.GetProperty("count"));
        }
        else if (RowsOf(page, path) is { } rows)
            await TypeRowsAsync(page, path, rows, value);
        else
            page.Type(FieldPath.Name(path), [.. value.EnumerateArray().Select(FormJson.ToText)]);
    }

    private static async Task TypeRowsAsync(Screen page, string path, int shown, JsonElement rows)
    {
        for (var row = shown; row < rows.GetArrayLength(); row++)
            await page.ActAsync($"add-row:{path}");
        for (var row = shown - 1; row >= rows.GetArrayLength(); row--)
            await page.ActAsync($"leave-out:{path}:{row}");
        foreach (var (index, row) in rows.EnumerateArray().Index())
            await TypeAsync(page, FieldPath.Row(path, index), row);
    }

    private static int? RowsOf(Screen page, string path) =>
        int.TryParse(page.ValueOf(PostedForm.RowCountName(path)), out var rows) ? rows : null;
}
