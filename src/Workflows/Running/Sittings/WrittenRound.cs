using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>The members of a committee are asked for their votes in writing.</summary>
/// <param name="Until">the last day for an answer</param>
/// <param name="Form">the vote's form without its day and its counts</param>
/// <param name="Holders">the assignees of the vote's work item</param>
public sealed record WrittenRound(
    Actor AskedBy,
    DateOnly Until,
    JsonElement Form,
    ImmutableArray<Assignee> Holders,
    ImmutableArray<AskedMember> Members
)
{
    public const string Agree = "agree",
        Disagree = "disagree",
        Discuss = "discuss";

    /// <summary>The rule for the time to answer.</summary>
    public const string Rule = "sitting.written";

    /// <summary>The <see cref="Deadline.Reminder"/> that closes the round.</summary>
    public const string Closing = "written-closing";

    /// <summary>How <see cref="Until"/> is counted. Null in a round that an earlier release began.</summary>
    public TimeToAnswer? Time { get; init; }

    /// <summary>The secretary and the standing deputy of a committee may ask its members.</summary>
    public static bool MayAsk(PersonId person, OrganisationId committee, OrganisationDirectory tree, DateOnly day) =>
        tree.PostsOf(person, day)
            .Any(post =>
                post.Organisation == committee && post.Role is Roles.CommitteeSecretary or Roles.StandingDeputySecretary
            );

    public bool IsManagedBy(PersonId? person) =>
        person == AskedBy.Person || Holders.Any(holder => holder.Person == person);

    /// <summary>Hides a member's answer from everybody except that member and the people who manage the round.</summary>
    public AskedMember ShownTo(PersonId viewer, AskedMember member) =>
        IsManagedBy(viewer) || member.Person == viewer ? member : member with { Answer = null, Remark = null };

    /// <summary>Builds the vote's complete form. A member who did not answer counts as absent.</summary>
    internal JsonElement SheetOn(DateOnly day)
    {
        var agreeing = Members.Count(member => member.Answer == Agree);
        var disagreeing = Members.Count(member => member.Answer == Disagree);
        var sheet = JsonObject.Create(Form)!;
        sheet.Remove(VoteSheetFields.Excluded);
        sheet.Remove(VoteSheetFields.AlsoPresent);
        sheet[VoteSheetFields.MeetingDate] = Value.Of(day).ToJson();
        sheet[VoteSheetFields.Form] = VoteSheetFields.WrittenOpinion;
        sheet[VoteSheetFields.For] = agreeing;
        sheet[VoteSheetFields.Against] = disagreeing;
        foreach (
            var count in (string[])
                [VoteSheetFields.Present, VoteSheetFields.Issued, VoteSheetFields.Collected, VoteSheetFields.Valid]
        )
            sheet[count] = agreeing + disagreeing;
        if (Members.Select(member => member.Remark).OfType<string>().ToArray() is { Length: > 0 } remarks)
            sheet[VoteSheetFields.Dissent] = string.Join('\n', remarks);
        return JsonSerializer.SerializeToElement(sheet);
    }
}

/// <summary>The time that the members have: from the asking, or what was left of it when the case was resumed.</summary>
public sealed record TimeToAnswer(DateOnly From, Duration Length)
{
    internal DateOnly LastDay(WorkingCalendar calendar) => DeadlineArithmetic.Due(From, Length, calendar);
}

/// <param name="Answer">null: the member has not answered</param>
public sealed record AskedMember(PersonId Person, string Name, string? Answer = null, string? Remark = null)
{
    /// <summary>The assignee of the vote has entered the answer.</summary>
    public bool OnPaper { get; init; }
}
