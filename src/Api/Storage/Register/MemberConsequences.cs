using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register.People;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>
/// The further writes that a change of a member's record causes in the same commit, whether a case or an officer made
/// the change.
/// </summary>
public static class MemberConsequences
{
    /// <summary>The prefix of an account's stamp when the end of a membership, not an administrator, has disabled the account.</summary>
    private const string EndedStampPrefix = "ended-";

    private static readonly Statement Disable = new(
        "update accounts set enabled = false, stamp = $2:text where person = $1:int and enabled"
    );
    private static readonly Statement Enable = new(
        $"update accounts set enabled = true where person = $1:int and stamp like '{EndedStampPrefix}%'"
    );

    /// <summary>
    /// Checks whether a change disables the person's account. The last administrator's stays enabled, because nobody else could enable
    /// accounts.
    /// </summary>
    public static bool DisablesAccount(
        MemberRecord before,
        MemberRecord after,
        OrganisationDirectory directory,
        DateOnly today
    ) => !IsGone(before) && IsGone(after) && !IsLastAdministrator(after.Id, directory, today);

    internal static IEnumerable<Call> BuildCalls(
        MemberRecord? before,
        MemberRecord after,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        foreach (var call in NamesakeGroups.BuildInvalidateCalls(before, after))
            yield return call;
        if (before is null)
            yield break;
        if (DisablesAccount(before, after, directory, today))
            yield return Disable.With(after.Id, EndedStampPrefix + Credentials.NewStamp());
        if (IsGone(before) != IsGone(after))
            yield return ReroutingStore.BuildAddCall(
                new(
                    RoutingChangeKind.Presence,
                    null,
                    [after.Id],
                    new("Sổ đảng viên đã thay đổi về người được giao việc.")
                )
            );
        if (IsGone(before) && after.IsMember)
            yield return Enable.With(after.Id);

        if ((before.State == MemberStates.Deceased) != (after.State == MemberStates.Deceased))
            yield return ReroutingStore.BuildAddCall(new(RoutingChangeKind.Life, null, [after.Id], new("")));
        var hasLeftCell = before.IsMember && (!after.IsMember || after.Cell != before.Cell);
        if (hasLeftCell && directory.Find(before.Cell) is { Dissolved: null })
            yield return ReroutingStore.BuildAddCall(
                new(RoutingChangeKind.Roll, before.Cell, [], new("Danh sách đảng viên của chi bộ đã thay đổi."))
            );
    }

    private static bool IsGone(MemberRecord record) =>
        MemberStates.HasLeft(record.State) || record.State == MemberStates.Out;

    private static bool IsLastAdministrator(PersonId person, OrganisationDirectory directory, DateOnly today) =>
        directory
            .AllPosts.Where(post => post.Role == Roles.Administrator && post.Covers(today))
            .Select(post => post.Person)
            .Distinct()
            .SequenceEqual([person]);
}
