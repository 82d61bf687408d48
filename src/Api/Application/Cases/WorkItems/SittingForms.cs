using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Builds the items that the forms of a sitting show.</summary>
[Singleton]
public sealed class SittingForms(SittingQueries sittings, OpenVotes votes, CaseDryRun dryRun)
{
    private static readonly ImmutableArray<Field> PostponementFields =
    [
        new(MeetingFields.Reason, FieldType.Text, new("Lý do hoãn", "Reason for postponing")) { Required = true },
        new(MeetingFields.NewDate, FieldType.Date, new("Hoãn đến ngày", "Postpone until")) { Required = true },
    ];

    /// <param name="form">the draft, or what the form starts with</param>
    /// <returns>null for a meeting without an agenda that has no votes to show</returns>
    internal async Task<SittingFormView?> BuildAsync(
        Sitting sitting,
        WorkItem work,
        JsonElement form,
        Actor by,
        ViewContext context
    )
    {
        var view = new SittingFormView(sitting.Step.Body.Kind, FieldViews.GetValue(form, SittingFields.Items));
        if (sitting.Step.TakesVotes)
        {
            if (work != sitting.Holding)
                return null;
            if (work.Pending is not null)
                return sitting.Items.IsEmpty ? null : view;
            var waiting = await WaitingVotesAsync(sitting, form, by, context);
            return waiting.Count == 0 ? null : view with { Votes = waiting };
        }
        if (work.Step == sitting.Step.AgendaStep)
        {
            var chosen = view.Typed is null ? sitting.Case.Agenda?.Select(ItemRows.Key) : ItemRows.List(form).Keys;
            return view with
            {
                Waiting = WithPositions(await sittings.WaitingAsync(sitting, context), chosen?.ToList()),
            };
        }
        return work == sitting.Holding && work.Pending is null
            ? view with
            {
                Items = await ItemsAsync(sitting, form, by, context),
            }
            : view;
    }

    /// <param name="chosen">null if nobody has chosen yet; the proposed items are then selected</param>
    private static SittingItemView[] WithPositions(IReadOnlyList<SittingItemView> waiting, List<WorkItemKey>? chosen)
    {
        chosen ??= [.. waiting.Where(item => item.IsProposed).Select(item => item.Id)];
        var positions = chosen.Index().ToDictionary(key => key.Item, key => (int?)key.Index + 1);
        return
        [
            .. waiting
                .Select(item => item with { Position = positions.GetValueOrDefault(item.Id) })
                .OrderBy(item => item.Position ?? int.MaxValue),
        ];
    }

    /// <summary>
    /// Returns the votes that a meeting without an agenda may take, each with its counts. A vote about the person who
    /// fills in the form is left out.
    /// </summary>
    private async Task<List<ItemFormView>> WaitingVotesAsync(
        Sitting meeting,
        JsonElement form,
        Actor by,
        ViewContext context
    )
    {
        var day = Value.GetValue(form, MeetingFields.MeetingDate).Day ?? context.Today;
        var waiting = await votes.WaitingForAsync(meeting, meeting.SeatOn(context.Today, context.Organisations));
        var typed = ItemRows.List(form);
        var items = new List<ItemFormView>();
        foreach (var vote in waiting.Where(vote => vote.Case.Subject.Person != by.Person))
        {
            var returned = meeting.Items.FirstOrDefault(item => item.Key() == vote.Key)?.Entry;
            var entry = typed.TryGetValue(vote.Key, out var row) ? row : returned;
            var line = SittingItemView.From(vote.ToAgendaItem(), context) with
            {
                Position = meeting.LastPlaceVoted + items.Count + 1,
            };
            var item = new ItemFormView(line, ItemRows.TreatmentOf(entry));
            items.Add(await WithCountsAsync(item, vote, ItemRows.OnDay(entry, day), by, context));
        }
        return items;
    }

    private async Task<List<ItemFormView>> ItemsAsync(Sitting sitting, JsonElement form, Actor by, ViewContext context)
    {
        var day = Value.GetValue(form, MeetingFields.MeetingDate).Day ?? context.Today;
        var seat = sitting.SeatOn(context.Today, context.Organisations);
        var members = context.Organisations.Body(seat.Organisation, seat.Body, day).ToArray();
        var open = votes.StillOpenIn(await votes.CasesOfAsync(sitting, seat));
        var waiting = open
            .Keys.Zip(await dryRun.VotesAsync([.. open.Values.Select(vote => (vote.Case, vote.Item))]))
            .ToDictionary();
        var typed = ItemRows.List(form);

        var items = new List<ItemFormView>();
        foreach (var item in sitting.Items)
        {
            var name = open.GetValueOrDefault(item.Key())?.Case.Name ?? item.Name;
            var line = SittingItemView.From(item with { Name = name }, context) with { Position = items.Count + 1 };
            if (!open.TryGetValue(line.Id, out var vote))
            {
                items.Add(
                    new(
                        line.WithResult(item.IsVoted ? item.Result : ItemResult.Gone, context),
                        ItemTreatments.NotCalled
                    )
                );
                continue;
            }
            var entry = typed.TryGetValue(line.Id, out var row) ? row : item.Entry;
            var fitsBlock = waiting[line.Id].FitsBlock;
            var view = new ItemFormView(
                line,
                entry is null ? DefaultTreatment(vote, fitsBlock) : ItemRows.TreatmentOf(entry)
            )
            {
                FitsBlock = fitsBlock,
                IsGraded = vote.Step.RuleOfGrades is not null,
                Concerned = members.FirstOrDefault(member => member.Person == vote.Case.Subject.Person)?.Name,
            };
            items.Add(
                view.Way switch
                {
                    ItemTreatments.Separate => await WithCountsAsync(
                        view,
                        vote,
                        ItemRows.OnDay(entry, day),
                        by,
                        context
                    ),
                    ItemTreatments.PutOff => view with
                    {
                        Fields = FieldViews.Build(
                            PostponementFields,
                            FormSources.None with
                            {
                                Values = entry,
                            },
                            context
                        ),
                    },
                    _ => view,
                }
            );
        }
        return items;

        // "No objection" may have been ticked before this item was added.
        string DefaultTreatment(UncountedVote vote, bool fitsBlock) =>
            fitsBlock && !vote.Item.MustBeDiscussed && Value.GetValue(form, SittingFields.NoObjection).YesNo != true
                ? ItemTreatments.Block
                : ItemTreatments.Separate;
    }

    /// <summary>Adds the vote's own form, without the fields that the sitting supplies for all items.</summary>
    private async Task<ItemFormView> WithCountsAsync(
        ItemFormView item,
        UncountedVote vote,
        JsonElement entry,
        Actor by,
        ViewContext context
    )
    {
        var offer = await dryRun.OfferAsync(vote.Case, vote.Item.Id, by, entry);
        var draft = new FormDraft(entry, null, null, null, 0, vote.Item.Version);
        var work = WorkItemViews.Build(
            vote.Case,
            vote.Item,
            vote.Definition,
            offer,
            draft,
            withExamples: false,
            vote.Definition.SecretSteps(),
            context
        );
        var itemFields = work.Form.Fields.Where(field =>
            field is { ReadOnly: false, Private: false, Type: not FieldType.File }
            && !SittingFields.FilledForAllItems.Contains(field.Id)
            // a sitting's form has tellers of its own, and may have hundreds of items
            && !(field.Id == VoteSheetFields.Teller && WaitingVote.IsCommitteeVote(vote.Step))
        );
        return item with
        {
            Needs = offer.Vote is { } needs
                ? context.Say(
                    $"Cần {OutOf.Vi(needs.Needed, needs.Base.Size)} tán thành",
                    $"Needs {needs.Needed} of {needs.Base.Size}"
                )
                : work.Trouble,
            Fields = [.. itemFields.Select(WithInitialValue)],
        };

        FieldView WithInitialValue(FieldView field)
        {
            // an entered count means that the cell has voted, so counts are never prefilled
            var isCellVote = !WaitingVote.IsCommitteeVote(vote.Step);
            if (isCellVote && field.Id is VoteSheetFields.For or VoteSheetFields.Against)
                return field;
            if (!isCellVote && field.Id == VoteSheetFields.Form)
                return WithVotingMethods(field, vote.Step, context);
            return field with { Value = field.Value ?? FieldViews.GetValue(offer.Prefill, field.Id) };
        }
    }

    private static FieldView WithVotingMethods(FieldView field, HumanStep step, ViewContext context)
    {
        OptionView[] all =
        [
            new(VoteSheetFields.MemberCard, context.Say(VoteSheetFields.OpenVoteNameAtSitting(step))),
            new(VoteSheetFields.SecretBallot, context.Say("Bỏ phiếu kín", "Secret ballot")),
        ];
        var permitted = all.IntersectBy(field.Options!.Select(option => option.Id), option => option.Id).ToArray();
        return field with
        {
            Options = permitted,
            Value = field.Value ?? JsonSerializer.SerializeToElement(permitted.FirstOrDefault()?.Id),
        };
    }
}
