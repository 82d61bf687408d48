namespace Procedures.Running;

/// <summary>A question and what became of it. It is read from the entries, so no take-back or reopening of the case can undo it.</summary>
public sealed record Exchange(QuestionAsked Asked, Instant AskedAt)
{
    public CaseQuestion Question => Asked.Question;

    /// <summary>The words of the answer; null until there is one.</summary>
    public string? Answer { get; init; }

    public Instant? AnsweredAt { get; init; }

    /// <summary>The name of whoever has answered; null until somebody has.</summary>
    public string? AnsweredBy { get; init; }

    public bool IsWithdrawn { get; init; }

    /// <summary>Whether it is neither answered nor withdrawn.</summary>
    public bool IsOpen => Answer is null && !IsWithdrawn;

    /// <summary>Returns the exchanges of these entries, the oldest question first.</summary>
    public static ImmutableArray<Exchange> List(IEnumerable<CaseEntry> entries)
    {
        var exchanges = new OrderedDictionary<string, Exchange>();
        foreach (var entry in entries)
        {
            if (entry.Events is not [ColleagueEvent colleagueEvent])
                continue;
            var id = colleagueEvent.Question.Id;
            if (colleagueEvent is QuestionAsked asked)
                exchanges[id] = new(asked, entry.At);
            else if (exchanges.TryGetValue(id, out var exchange))
                exchanges[id] = exchange.Apply(colleagueEvent, entry);
        }
        return [.. exchanges.Values];
    }

    private Exchange Apply(ColleagueEvent colleagueEvent, CaseEntry entry) =>
        colleagueEvent is QuestionAnswered answered
            ? this with
            {
                Answer = answered.Text,
                AnsweredAt = entry.At,
                AnsweredBy = entry.PersonName,
            }
            : this with
            {
                IsWithdrawn = true,
            };
}
