using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>
/// What is shown beside the form of any kind of step: the part that is due, the finished parts, numbers, lists and the result so far.
/// </summary>
/// <param name="Part">null: the step is done in one go</param>
/// <param name="Result">the result of the values entered so far; null if there is none yet</param>
public sealed record SheetView(
    PartView? Part,
    IReadOnlyList<FinishedPartView> Finished,
    IReadOnlyList<SheetNumberView> Numbers,
    IReadOnlyList<SheetRowsView> Rows,
    string? Result
)
{
    /// <summary>For a graded ballot: the result without its arithmetic.</summary>
    [JsonIgnore]
    public string? Verdict { get; init; }

    internal static SheetView? From(CaseState @case, Offer offer, ViewContext context)
    {
        if (offer.Sheet is null && offer.Part is null)
            return null;
        var step = offer.Step!;
        var finished = (@case.Parts?.GetValueOrDefault(step.Id)?.Finished ?? [])
            .Where(done => done.Voided is null)
            .Select(done => new FinishedPartView(
                done.Part,
                context.Say(step.Outcome(done.Part)?.Label ?? new(done.Part)),
                done.EventDate,
                done.By == default ? context.Say("Hệ thống", "System") : context.NameOf(done.By),
                done.Number,
                done.Words is { } words ? context.Say(words) : null,
                step.Parts.All(defined => defined.Id != done.Part || !defined.Stands)
            ));
        var numbers = (offer.Sheet?.Numbers ?? []).Select(number => new SheetNumberView(
            number.Id,
            context.Say(number.Label),
            number.Value
        ));
        return new(
            offer.Part is { } part ? new PartView(part.Id, context.Say(part.Label)) : null,
            [.. finished],
            [.. numbers],
            [
                .. (offer.Sheet?.Rows ?? []).Select(list => new SheetRowsView(
                    list.Id,
                    context.Say(list.Label),
                    [
                        .. list
                            .Rows.OrderBy(row => NameOrder.GetKey(row.Name), StringComparer.Ordinal)
                            .Select(row => new SheetRowView(
                                row.Name,
                                row.Note?.In(context.Language),
                                row.Person?.Value
                            )),
                    ]
                )),
            ],
            offer.Sheet?.Result?.In(context.Language)
        )
        {
            Verdict = offer.Sheet?.Verdict?.In(context.Language),
        };
    }
}

public sealed record PartView(string Id, string Name);

/// <param name="Entry">identifies the part in a request to void it</param>
/// <param name="MayBeVoided">nobody has continued from this part yet</param>
public sealed record FinishedPartView(
    string Id,
    string Name,
    DateOnly On,
    string By,
    int Entry,
    string? Words,
    bool MayBeVoided
);

public sealed record SheetNumberView(string Id, string Label, decimal Value)
{
    public string Words => Procedures.Definitions.Value.Of(Value).Print();
}

public sealed record SheetRowsView(string Id, string Label, IReadOnlyList<SheetRowView> Rows);

/// <param name="Person">null if the row is not about a person</param>
public sealed record SheetRowView(string Name, string? Note, int? Person);
