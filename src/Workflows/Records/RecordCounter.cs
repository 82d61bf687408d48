using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Records;

/// <summary>Counts the figures of one kind of record for an organisation. Records in force are counted on the period's last day.</summary>
public sealed class RecordCounter(
    RecordRule kind,
    OrganisationId unit,
    FigurePeriod period,
    OrganisationDirectory directory,
    RuleBook rules
)
{
    private DateOnly Day => period.Last;

    /// <param name="records">all records of the organisation that the reader may see, including ended ones</param>
    public RecordCount Count(RecordFigure figure, IReadOnlyCollection<KeptRecord> records)
    {
        var all = Measure(figure, records);
        if (figure.By is not { } field)
            return all;
        var byOption = records.ToLookup(record => record[field].Print());
        var parts = OptionsOf(field).Select(option => (option.Label, Count: Measure(figure, [.. byOption[option.Id]])));
        return all with { Parts = [.. parts.Where(part => !part.Count.Records.IsEmpty)] };
    }

    /// <summary>Returns the options of a choice field; empty for any other field.</summary>
    public ImmutableArray<FieldOption> OptionsOf(string? field) =>
        RuleChoices.List(FindRule(kind.Field(field)?.Options));

    private RecordCount Measure(RecordFigure figure, IReadOnlyCollection<KeptRecord> records)
    {
        var matches = BuildFilter(figure);
        var begun = records.Where(record => matches(record) && period.Covers(record.Record.From));
        var inForce = records.Where(record => matches(record) && record.IsInForce(Day));
        var latestOfSeries = KeptRecord
            .LatestOfEachSeries(records, kind)
            .Where(record => matches(record) && !record.IsOfFormerMember);
        // an office may choose any count rule, so the amount is limited to keep the dates valid
        var amount = Math.Min(CountOf(figure.Rule), Day.Year - 1);
        return figure.Measure switch
        {
            RecordMeasure.Begun => CountRecords(begun),
            RecordMeasure.Sum => Sum(figure, [.. begun]),
            RecordMeasure.Holders => CountHolders(inForce),
            RecordMeasure.Women => CountShare(inForce, member => member.Sex == "female"),
            RecordMeasure.Young => CountShare(inForce, member => member.BirthDate > Day.AddYears(-amount)),
            RecordMeasure.Vacant => CountVacant(figure.Field ?? "", inForce),
            RecordMeasure.Ending => CountRecords(
                latestOfSeries.Where(record => record.Record.To >= Day && record.Record.To <= Day.AddMonths(amount))
            ),
            RecordMeasure.Ended => CountRecords(latestOfSeries.Where(record => record.Record.To < Day)),
            RecordMeasure.Coverage => CountCoverage(inForce),
            RecordMeasure.Due => CountDue(figure, begun),
        };
    }

    /// <summary>An office names an option by its Vietnamese label, and a file may name it by its id.</summary>
    private Func<KeptRecord, bool> BuildFilter(RecordFigure figure)
    {
        if (figure.Where is not { } field)
            return _ => true;
        var option = OptionsOf(field)
            .FirstOrDefault(option => option.Label.Vi.Equals(figure.Is, StringComparison.OrdinalIgnoreCase));
        var wanted = option?.Id ?? figure.Is ?? "";
        return record => record[field].Print() == wanted;
    }

    private static RecordCount CountRecords(IEnumerable<KeptRecord> records)
    {
        var listed = records.ToImmutableArray();
        return new(listed.Length) { Records = listed };
    }

    private static RecordCount CountHolders(IEnumerable<KeptRecord> records)
    {
        var listed = records.ToImmutableArray();
        return new(listed.DistinctBy(record => record.Subject).Count()) { Records = listed };
    }

    private static RecordCount CountShare(IEnumerable<KeptRecord> records, Func<MemberRecord, bool> isCounted) =>
        CountHolders(records.Where(record => record.Member is { } member && isCounted(member))) with
        {
            Whole = CountHolders(records).Number,
        };

    private static RecordCount Sum(RecordFigure figure, ImmutableArray<KeptRecord> records)
    {
        decimal? SumOf(string? field) => field is null ? null : records.Sum(record => record[field].Number);
        return new(SumOf(figure.Field) ?? 0, SumOf(figure.Over)) { Records = records };
    }

    private RecordCount CountVacant(string field, IEnumerable<KeptRecord> records)
    {
        var usedOptions = records.Select(record => record[field].Print());
        ImmutableArray<Text> vacant =
        [
            .. OptionsOf(field).ExceptBy(usedOptions, option => option.Id).Select(option => option.Label),
        ];
        return new(vacant.Length) { Missing = vacant };
    }

    private RecordCount CountCoverage(IEnumerable<KeptRecord> records)
    {
        var committees = directory
            .WithinAt(unit, Day)
            .Where(id => directory.ParentAt(id, Day) == unit && !OrganisationTypes.IsCell(directory.TypeAt(id, Day)))
            .ToArray();
        var recordsByCommittee = records.ToLookup(record => record.Organisation);
        var uncovered = committees.Where(id => !recordsByCommittee.Contains(id));
        return CountHolders(committees.SelectMany(id => recordsByCommittee[id])) with
        {
            Whole = committees.Length,
            Missing = [.. uncovered.Select(directory.LabelOf)],
        };
    }

    /// <summary>A record counts once per organisation and day. One holder's extra records do not make up for another's missing ones.</summary>
    private RecordCount CountDue(RecordFigure figure, IEnumerable<KeptRecord> records)
    {
        var recordsByHolder = records.ToLookup(record => record[figure.Field ?? ""].Whole);
        var provincial = directory.Committee(directory.Root, Day).Select(seat => seat.Person).ToHashSet();
        var holders = directory
            .WithinAt(unit, Day)
            .SelectMany(id => directory.AllPostsAt(id, figure.Post ?? ""))
            .Where(post => post.From <= period.Last && post.IsOpenAt(period.First))
            .GroupBy(post => post.Person);

        var parts = new List<(Text Name, RecordCount Count)>();
        foreach (var posts in holders)
        {
            var rule = provincial.Contains(posts.Key) ? figure.ProvinceRule ?? figure.Rule : figure.Rule;
            var due = CountOf(rule) * WholeMonthsOf([.. posts]) / 12;
            var done = CountRecords(
                recordsByHolder[posts.Key.Value].DistinctBy(record => (record.Subject, record.Record.From))
            );
            parts.Add((new Text(posts.First().Name), done with { Whole = due }));
        }
        var counted = parts.Sum(part => Math.Min(part.Count.Number, part.Count.Whole!.Value));
        return new(counted, parts.Sum(part => part.Count.Whole))
        {
            Parts = [.. parts],
            Records = [.. parts.SelectMany(part => part.Count.Records)],
        };
    }

    /// <summary>The calendar months of the period in which somebody held one of the posts on every day.</summary>
    private int WholeMonthsOf(Position[] posts)
    {
        var months = 0;
        var daysInARow = 0;
        for (var day = period.First; day <= period.Last; day = day.AddDays(1))
        {
            daysInARow = Array.Exists(posts, post => post.Covers(day)) ? daysInARow + 1 : 0;
            var endsMonth = day.AddDays(1).Day == 1;
            if (endsMonth && daysInARow >= day.Day)
                months++;
        }
        return months;
    }

    private int CountOf(string? rule) => (FindRule(rule)?.Content as CountRule)?.Count ?? 0;

    private RuleValue? FindRule(string? id) => id is not null && rules.TryAt(id, Day, out var value) ? value : null;
}
