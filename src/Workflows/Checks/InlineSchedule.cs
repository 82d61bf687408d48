using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// A reminder schedule that is defined in a step or a span, not in a preset, with its path in the file.
/// </summary>
/// <param name="Node">null for a span</param>
/// <param name="Name">names the step or span, for the start of a sentence</param>
internal sealed record InlineSchedule(string? Node, string Path, Text Name, ImmutableArray<ScheduledReminder> Rows)
{
    /// <summary>Whether its reminders are about restricted work.</summary>
    public bool IsRestricted { get; private init; }
    public bool CanBeLate { get; private init; } = true;

    public IEnumerable<(string Path, Text Note)> Notes =>
        from row in Rows.Index()
        where row.Item.Note is not null
        select ($"{Path}[#{row.Index}].note", row.Item.Note!);

    public IEnumerable<(string Path, string To)> Recipients =>
        from row in Rows.Index()
        from to in row.Item.To.Index()
        select ($"{Path}[#{row.Index}].to[#{to.Index}]", to.Item);

    public IEnumerable<(string Path, Who Who)> Posts =>
        from recipient in Recipients
        let parts = recipient.To.Split('@')
        where parts is [{ Length: > 0 }, { Length: > 0 }]
        select (recipient.Path, new Who(parts[0], parts[1], null, null));

    /// <summary>The fields of the case that name a recipient, or a recipient's organisation.</summary>
    public IEnumerable<(string Path, string Field)> RecipientFields =>
        from recipient in Recipients
        let named = recipient.To.Split('@')[^1]
        where Places.IsPath(named)
        select (recipient.Path, named);

    public IEnumerable<Mention> Mentions =>
        [
            .. Notes.Select(note => new Mention(Node, note.Path, [.. Merge.References(note.Note)], [])),
            .. RecipientFields.Select(named => new Mention(Node, named.Path, [Reference.Path(named.Field)], [])),
        ];

    public static IEnumerable<InlineSchedule> List(Definition definition)
    {
        foreach (var step in definition.HumanSteps)
        {
            if (step.Deadline is not { Plan.Designed: { } schedule } deadline)
                continue;
            var path = deadline.Schedule is null ? "deadline.remind" : "deadline.schedule";
            var name = new Text($"Bước “{step.Label.Vi}”", $"Step “{step.Label.En}”");
            yield return new(step.Id, path, name, schedule.Rungs) { IsRestricted = IsRestrictedStep(step.Id) };
        }
        foreach (var (index, span) in definition.Spans.Index())
        {
            if (span.Schedule is not { } rows)
                continue;
            var name = new Text($"Thời hạn “{span.Name.Vi}”", $"The deadline “{span.Name.En}”");
            yield return new(null, $"spans[#{index}].schedule", name, rows)
            {
                IsRestricted = IsRestrictedStep(span.StartsAt),
                CanBeLate = !span.ComesByItself,
            };
        }

        bool IsRestrictedStep(string? step) =>
            definition.Class.IsNeedToKnow() || definition.SecretSteps().Contains(step ?? "");
    }
}
