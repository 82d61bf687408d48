using Procedures.Definitions;
using Procedures.Running;
using Procedures.Votes;
using static Procedures.Steps.VoteSheetFields;

namespace Procedures.Steps;

/// <summary>Fills in the form of a vote from the form of its sitting.</summary>
/// <param name="context">the context of the vote step, with the sitting's form as its typed data</param>
/// <param name="number">the item's number on the agenda</param>
/// <param name="isRestricted">the item is restricted: it has no number, and comes before the one with this number</param>
internal sealed class AgendaItemForm(StepContext context, int number, bool isRestricted = false)
{
    private readonly SittingRoll roll = new(context.Typed);

    /// <summary>Fills in the day, the people with duties, and the number present.</summary>
    public void FillHeader(JsonObject form, Errors errors)
    {
        foreach (var field in SittingFields.FilledForAllItems)
            form.Remove(field);
        foreach (var field in (string[])[MeetingDate, Place, MinutesKeptAt, GradedFields.Tellers])
            form[field] = Value.GetValue(context.Typed, field).ToJson();

        var inRoom = roll.PresentAt(number, isRestricted);
        foreach (var duty in Recusal.Duties)
            form[duty] = HolderOf(duty, inRoom, errors)?.Value;
        // copy the confirmation only if no stand-in replaced the second person, because it says nothing about a
        // stand-in's signature
        if (HolderOf(SecondPerson, inRoom, new([])) == GradedFields.PersonIn(context.Typed, SecondPerson))
            form[PaperConfirmation.Id] = Value.GetValue(context.Typed, PaperConfirmation.Id).ToJson();

        var @base = context.Step.BaseOfOwnBallot(context, Attendance.From(inRoom));
        if (AlsoPresentRows(@base) is { } alsoPresent)
            form[AlsoPresent] = alsoPresent;
        form[Present] = @base.Counted.Count(member => inRoom.Contains(member.Member));

        // On a shared sheet the case's subject would count, but here they have a ballot of their own.
        if (
            context.Step.ListsEverybody
            && @base.Excluded.FirstOrDefault(member => member.Reason == ExclusionReasons.PersonConcerned)
                is { } concerned
        )
            form[Excluded] = new JsonArray(
                new JsonObject
                {
                    [MeetingFields.Member] = concerned.Member.Value,
                    [MeetingFields.Reason] = concerned.Reason,
                }
            );
    }

    /// <summary>Gives an item without objection the votes of everybody present.</summary>
    public void FillCounts(JsonObject form, bool withoutObjection, Errors errors)
    {
        if (withoutObjection)
        {
            form[Form] = MemberCard;
            form[For] = form[Present]!.DeepClone();
        }
        // a cell has no usual voting method, so the user must choose one
        if (context.Step is { UsualForm: { } usual, Voters.IsCell: false })
            form[Form] ??= usual;
        if (form[Form]?.ToString() == WrittenOpinion)
            errors.Add(
                Form,
                new(
                    "Tại hội nghị chỉ giơ tay hoặc bỏ phiếu kín.",
                    "A sitting votes by show of hands or by secret ballot."
                )
            );

        // the votes must add up, so this default is accepted only if zero is the only possible number
        if (form[For] is not null)
            form[Against] ??= 0;
    }

    /// <summary>The person whom the sitting names for a duty, or the stand-in.</summary>
    private PersonId? HolderOf(string duty, HashSet<PersonId> inRoom, Errors errors)
    {
        var field = context.Step.Field(duty)!;
        foreach (var person in Recusal.CandidatesFor(duty, context))
        {
            var mayActAsGuest = !roll.Lists(person) && field.OptionsFrom is null;
            if (inRoom.Contains(person) || mayActAsGuest)
                return person;
        }
        errors.Add(
            duty,
            new(
                $"{field.Label.Vi} là người được xét hoặc không tham gia mục này. Đề nghị chọn một người thay đang có mặt.",
                $"{field.Label.En}: this person is the subject of this item or is not taking part in it. "
                    + "Choose a stand-in who is present."
            )
        );
        return null;
    }
}
