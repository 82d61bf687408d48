using Procedures.Api.Application.Auditing;
using Procedures.Api.Application.TwoPeople;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.FactLoading;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.WorkItems;
using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Register;

/// <summary>The actual or previewed result of an act on the register.</summary>
/// <param name="Detail">what changes, old → new</param>
/// <param name="Touches">who and what is affected, in sentences</param>
/// <param name="Person">the person concerned; for a refusal: the person who is already in the register</param>
/// <param name="Repeated">the same request was answered before; nothing was done again</param>
public sealed record RegisterActResult(
    Refusal? Refusal,
    Text Detail,
    IReadOnlyList<Text> Touches,
    PersonId? Person = null,
    OrganisationId? Organisation = null,
    bool Repeated = false
)
{
    /// <summary>The member's record before and after the act.</summary>
    internal (MemberRecord Before, MemberRecord After)? Changed { get; init; }

    internal static RegisterActResult No(Refusal refusal, PersonId? person = null) => new(refusal, new(""), [], person);
}

/// <summary>
/// Changes organisations and members by hand, one act at a time across all hosts. One commit stores the change, its audit log entry and a
/// request to re-route open work. The re-routing runs afterwards.
/// </summary>
public sealed class RegisterCommands(
    MovePreview moves,
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock,
    Rerouting rerouting,
    CampaignFollowing following,
    CaseRunner runner,
    TwoPersonRule rule
)
{
    /// <summary>Returns the refusal, or what would change and who would be affected. Changes nothing.</summary>
    /// <param name="proposes">the user would only propose the act to those who may perform it</param>
    public async Task<RegisterActResult> PreviewAsync(Viewer by, RegisterAct act, bool proposes = false)
    {
        var (result, after) = await RunAsync(by, act, null, write: false, proposes: proposes);
        if (
            result.Refusal is not null
            || after is null
            || act is not (MoveOrganisation or EndOrganisation or EditOrganisation)
        )
            return result;
        return result with
        {
            Touches = [.. result.Touches, .. await moves.OfAsync(((OrganisationAct)act).Organisation, after)],
        };
    }

    /// <summary>Performs the act. A repeated request with the same key has no further effect.</summary>
    /// <param name="proposal">the proposal that this act accepts; the act is refused if the proposal was answered already</param>
    public async Task<RegisterActResult> DoAsync(
        Viewer by,
        RegisterAct act,
        Idempotency? idempotency = null,
        long? proposal = null
    )
    {
        var (result, after) = await RunAsync(by, act, idempotency, write: true, proposal);
        if (result.Refusal is null && !result.Repeated)
        {
            if (after is not null)
                await referenceData.RefreshAsync();
            await rerouting.SoonAsync();
        }
        if (result is { Refusal: null, Repeated: false, Changed: var (before, now) })
            await following.NotifyAsync(by, before, now);
        return result;
    }

    private async Task<(RegisterActResult Result, OrganisationDirectory? After)> RunAsync(
        Viewer by,
        RegisterAct act,
        Idempotency? idempotency,
        bool write,
        long? proposal = null,
        bool proposes = false
    )
    {
        var done = await rule.GuardAsync(ActingUser.Of(by), guard =>
            DecideAsync(by, guard, act, idempotency, write, proposal, proposes)
        );
        if (done.Result.Refusal == Refusal.SpeakFirst && act is MemberAct { Person: var person })
            await runner.NotifyOfAttemptAsync(person);
        return done;
    }

    private Task<(RegisterActResult Result, OrganisationDirectory? After)> DecideAsync(
        Viewer by,
        AccessGuard guard,
        RegisterAct act,
        Idempotency? idempotency,
        bool write,
        long? proposal,
        bool proposes
    ) =>
        database.RunAsync(
            async session =>
            {
                await guard.BeginAsync(session);
                var number = await AuditLog.LockAsync(session);
                var version = 0L;
                RegisterActResult? answered = null;
                List<Query> queries = [ReferenceDataCache.ReadingVersion(read => version = read)];
                if (idempotency is not null)
                    queries.Add(
                        AuditLog.Answered(idempotency, (hash, person, organisation) =>
                            answered =
                                hash == idempotency.BodyHash
                                    ? new(null, new(""), [], person, organisation, Repeated: true)
                                    : RegisterActResult.No(Idempotency.KeyReused)
                        )
                    );
                if (proposal is { } followed)
                    queries.Add(
                        ProposalStore.ReadingAnswer(followed, () =>
                            answered = RegisterActResult.No(ProposalCommands.Answered)
                        )
                    );
                await session.ReadAsync([.. queries]);
                if (answered is not null)
                    return (answered, null);
                var current = await referenceData.AtAsync(version, session.ReadAsync);
                return act switch
                {
                    MemberAct member => await MemberAsync(
                        session,
                        by,
                        guard,
                        member,
                        current,
                        number,
                        idempotency,
                        write,
                        proposal,
                        proposes
                    ),
                    OrganisationAct organisation => await OrganisationAsync(
                        session,
                        by,
                        guard,
                        organisation,
                        current,
                        number,
                        idempotency,
                        write
                    ),
                    _ => throw new InvalidOperationException($"Nobody does {act.Name}."),
                };
            },
            alone: true
        );

    private async Task<(RegisterActResult, OrganisationDirectory?)> MemberAsync(
        ITransaction session,
        Viewer by,
        AccessGuard guard,
        MemberAct act,
        ReferenceData current,
        int number,
        Idempotency? idempotency,
        bool write,
        long? proposal,
        bool proposes
    )
    {
        var directory = current.Directory;
        var now = clock.Now;
        if (act is AddMember add)
        {
            var wanted = Complete(add.Record with { Name = MemberActs.Tidy(add.Record.Name) }, current);
            if (!add.Another && wanted.Born is { } born)
            {
                var same = await RegisterEditStore.FindSameAsync(session, wanted.Name, born);
                // A current or former member is reported as a duplicate. A sympathiser's existing record is continued.
                if (
                    same.FirstOrDefault(entry =>
                        MemberStates.IsMember(entry.State) || MemberStates.HasEnded(entry.State)
                    )
                        is { Id: var there }
                    && there != default
                )
                {
                    var known = (await HistoryAsync(session, there, now))[^1].Record;
                    return (
                        RegisterActResult.No(
                            MemberActs.There(known, new(directory, now.Day, now, [], null, "")),
                            there
                        ),
                        null
                    );
                }
                if (same.Count > 0)
                    wanted = wanted with { Id = same[0].Id };
            }
            act = add with { Record = wanted };
        }
        var history = act.Person == default ? [] : await HistoryAsync(session, act.Person, now);
        var open = act.Person == default ? null : await RegisterEditStore.OpenCaseAsync(session, act.Person);
        var sameAs = act is RemoveMember { SameAs: { } other }
            ? MemberHistory.AsOf(await HistoryAsync(session, other, now), now.Day, now)
            : null;
        var facts = new MemberFacts(directory, now.Day, now, history, open, RegisterRows.CauseOf(number))
        {
            SameAs = sameAs,
        };
        var record = (act as AddMember)?.Record ?? facts.Record;
        if (record is null)
            return (RegisterActResult.No(Refusals.NotFound), null);
        if ((act.Person == by.Person || sameAs?.Id == by.Person) && !proposes)
            return (RegisterActResult.No(OwnRecord), null);
        var cells = new[] { record.Cell, (act as MoveMember)?.To, (act as EditMember)?.Wanted.Cell, sameAs?.Cell }
            .OfType<OrganisationId>()
            .Where(cell => directory.Find(cell) is not null)
            .Distinct();
        var correctsOwnRecord = act is EditMember edit && act.Person == by.Person && edit.Wanted.Cell == record.Cell;
        foreach (var cell in cells)
            if (
                !(
                    proposes
                        ? correctsOwnRecord || RegisterRights.MayPropose(cell, by.Person, directory, now.Day)
                        : RegisterRights.MayEditMembersOf(cell, by.Person, directory, now.Day)
                )
            )
                return (
                    RegisterActResult.No(cell == record.Cell ? Refusal.NotAllowed : OutOfReach(directory.Get(cell))),
                    null
                );
        var decision = MemberActs.Decide(act, facts);
        if (decision.Refusal is { } refusal)
            return (RegisterActResult.No(refusal), null);
        if (Leaves(act) && await RegisterEditStore.IsUnderReviewAsync(session, act.Person))
            return (RegisterActResult.No(Refusal.SpeakFirst), null);
        var loader = new FactLoader(session.ReadAsync, now);
        var changed = MemberHistory.AsOf([.. history, .. decision.Added], now.Day, now) ?? record;
        if (
            act is AmendMember
            && changed.Cell != record.Cell
            && !RegisterRights.MayEditMembersOf(changed.Cell, by.Person, directory, now.Day)
        )
            return (RegisterActResult.No(OutOfReach(directory.Get(changed.Cell))), null);
        if (act is RemoveMember { SameAs: null } && await RecordRows.AnyAsync(loader, act.Person))
            return (RegisterActResult.No(HasRecords), null);
        Text[] touches =
        [
            .. decision.Warnings,
            .. await ConsequencesAsync(loader, record, changed, directory, now.Day),
        ];
        if (!write)
            return (new(null, decision.Detail, touches, act.Person, proposes ? record.Cell : null), null);

        var person = act.Person;
        var added = decision.Added;
        if (person == default)
        {
            person = await RegisterEditStore.TakePersonIdAsync(session);
            added = [.. added.Select(row => row with { Record = row.Record with { Id = person } })];
        }
        var after =
            decision.Posts.IsEmpty
            && decision.Seats.IsEmpty
            && (directory.NameOf(person) is not { } name || added.IsEmpty || name == added[^1].Record.Name)
                ? null
                : directory.With(new TreeChange([], decision.Posts, decision.Seats));
        if (Check(guard, act, directory, after) is { } held)
            return (RegisterActResult.No(held), null);
        var at = added.IsEmpty ? record.Cell : added[^1].Cell;
        await session.CommitAsync([
            .. RegisterRows.Of(history, added, directory, now),
            .. decision.Posts.Select(RegisterRows.Of),
            .. decision.Seats.Select(RegisterRows.Of),
            .. sameAs is null ? [] : await JoiningAsync(loader, person, sameAs.Id, now, facts.Cause),
            .. Routing(directory, after),
            .. proposal is { } followed
                ? [ProposalStore.Accepting(followed, by.Person, by.Name, now)]
                : Array.Empty<Call>(),
            await AuditLog.AddingAsync(
                session,
                now,
                by.Person,
                by.Name,
                AuditActs.Of(act.Name),
                new(
                    person,
                    record.Name,
                    Organisation: at,
                    First: act.Since,
                    Other: act.On?.ToString(),
                    Reason: act.Why?.Trim(),
                    Detail: decision.Detail.Vi
                ),
                idempotency
            ),
        ]);
        return (
            new(null, decision.Detail, touches, person) { Changed = act is AddMember ? null : (record, changed) },
            after
        );
    }

    /// <summary>The sentence about cases is the same whether or not there are any: it reveals none.</summary>
    private static async Task<List<Text>> ConsequencesAsync(
        FactLoader loader,
        MemberRecord before,
        MemberRecord after,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        var sentences = new List<Text>();
        if (after.State == MemberStates.Deceased && before.State != after.State)
            sentences.Add(
                new(
                    "Hồ sơ đang mở về đồng chí này, nếu có, kết thúc hoặc tạm dừng.",
                    "Any open case about this person ends or is suspended."
                )
            );
        if (before.State == MemberStates.Deceased && before.State != after.State)
            sentences.Add(
                new(
                    "Hồ sơ và tài khoản đã đóng vì việc này, nếu có, được mở lại.",
                    "Any case or account that was closed by it opens again."
                )
            );
        if (
            MemberConsequences.DisablesAccount(before, after, directory, today)
            && await loader.LoadAsync(new AccountFact(after.Id)) is true
        )
            sentences.Add(new("Tài khoản của đồng chí này bị khóa.", "The person's account is disabled."));
        return sentences;
    }

    private static async Task<List<Call>> JoiningAsync(
        FactLoader loader,
        PersonId person,
        PersonId kept,
        Instant now,
        string cause
    ) =>
        [
            .. await RecordRows.JoiningAsync(loader, person, kept, now, cause),
            ReroutingStore.Adding(new(RoutingChangeKind.Joined, null, [person, kept], new(""))),
        ];

    /// <summary>
    /// Whether the act moves a member or ends a membership. An open review of the member blocks such an act. A death is never blocked.
    /// </summary>
    private static bool Leaves(MemberAct act) =>
        act
            is MoveMember
                or RemoveMember
                or AmendMember { Event: MemberEvent.Move }
                or EndMember { State: not MemberStates.Deceased }
        || act is EditMember edit && edit.Seen.Cell != edit.Wanted.Cell;

    private async Task<(RegisterActResult, OrganisationDirectory?)> OrganisationAsync(
        ITransaction session,
        Viewer by,
        AccessGuard guard,
        OrganisationAct act,
        ReferenceData current,
        int number,
        Idempotency? idempotency,
        bool write
    )
    {
        var directory = current.Directory;
        var now = clock.Now;
        var today = now.Day;
        if (!May(act, by, directory, today))
            return (
                RegisterActResult.No(
                    directory.Find(act.Organisation) is null && act is not FoundOrganisation
                        ? Refusals.NotFound
                        : Refusal.NotAllowed
                ),
                null
            );
        var from = act.Since is { } since && since > today ? since : today;
        var (members, others, open, known) = await RegisterEditStore.ContentsAsync(session, act.Organisation, from);
        var loader = new FactLoader(session.ReadAsync, now);
        if (act.Since is { } past && past < today)
            members = await RegisterEditStore.MembersSinceAsync(loader, act.Organisation, past, now);
        var facts = new OrganisationFacts(directory, today, now, members, others, known);
        if (act is RestoreOrganisation)
            facts = facts with
            {
                RowsOfHolders = await RegisterEditStore.RowsOfHoldersAsync(loader, act.Organisation, directory),
            };
        var decision = OrganisationActs.Decide(act, facts);
        if (decision.Refusal is { } refusal)
            return (RegisterActResult.No(refusal), null);
        // There are open cases that the user cannot see. Nobody would be responsible for them any more.
        if (act is EndOrganisation { Into: null } && open > known)
            return (RegisterActResult.No(Refusal.SpeakFirst), null);
        var after = directory.Replacing(decision.Organisations, decision.Posts);
        var organisation = decision.Organisations[0];
        var result = new RegisterActResult(null, decision.Detail, [], Organisation: organisation.Id);
        if (!write)
            return (result, after);

        if (Check(guard, act, directory, after) is { } held)
            return (RegisterActResult.No(held), null);
        var calls = new List<Call>();
        foreach (var changed in decision.Organisations)
        {
            calls.AddRange(RegisterRows.Of(changed));
            if (directory.Find(changed.Id) is not null)
                calls.AddRange(
                    RegisterRows.Moving(directory.PathAt(changed.Id, today), after.PathAt(changed.Id, today))
                );
        }
        calls.AddRange(decision.Posts.Select(RegisterRows.Of));
        var cause = RegisterRows.CauseOf(number);
        if (decision.PeopleGoTo is not null)
            calls.AddRange(await RegisterRows.FollowingAsync(loader, organisation.Id, act.Since, after, now, cause));
        if (act is RestoreOrganisation)
            calls.AddRange(
                await RegisterRows.ReturningAsync(loader, directory.Get(organisation.Id), after, now, cause)
            );
        calls.AddRange(Routing(directory, after));
        calls.Add(
            await AuditLog.AddingAsync(
                session,
                now,
                by.Person,
                by.Name,
                AuditActs.Of(act.Name),
                new(
                    PersonName: organisation.Name,
                    Organisation: organisation.Id,
                    First: act.Since,
                    Other: act.On?.ToString(),
                    Reason: act.Why?.Trim(),
                    Detail: decision.Detail.Vi
                ),
                idempotency
            )
        );
        await session.CommitAsync(calls);
        return (result, after);
    }

    private static Refusal? Check(
        AccessGuard guard,
        RegisterAct act,
        OrganisationDirectory before,
        OrganisationDirectory? after
    ) =>
        guard.Check(
            new GuardedRegisterAct(act),
            RegisterAccess.ChangeOf(new("Sửa sổ tổ chức, đảng viên", "Change the register"), before, after, guard)
        );

    private static bool May(OrganisationAct act, Viewer by, OrganisationDirectory directory, DateOnly today)
    {
        bool Edits(string type, OrganisationId at) =>
            directory.Find(at) is not null && RegisterRights.MayEdit(type, at, by.Person, directory, today);
        if (act is FoundOrganisation found)
            return Edits(found.Profile.Type, found.Parent);
        if (
            directory.Find(act.Organisation) is not { } organisation
            || !Edits(directory.TypeAt(organisation.Id, today), organisation.Id)
        )
            return false;
        return act switch
        {
            EditOrganisation edit => Edits(edit.Wanted.Type, organisation.Id),
            // The user must also be allowed to edit the destination. If it does not exist, the decision refuses the act later.
            MoveOrganisation move => directory.Find(move.Parent) is null
                || Edits(directory.TypeAt(organisation.Id, today), move.Parent),
            EndOrganisation { Into: { } into } => directory.Find(into) is null
                || Edits(directory.TypeAt(organisation.Id, today), into),
            _ => true,
        };
    }

    private IEnumerable<Call> Routing(OrganisationDirectory before, OrganisationDirectory? after) =>
        after is null
            ? []
            :
            [
                ReferenceDataCache.Invalidating(),
                .. RoutingChange.Between(before, clock.Today, after, clock.Today).Select(ReroutingStore.Adding),
            ];

    /// <summary>What follows from the dates given: the end of probation, and the right to vote of a full member.</summary>
    private MemberRecord Complete(MemberRecord record, ReferenceData current)
    {
        if (
            record.JoinDate is not { } joined
            || current.Rules.At("probation", clock.Today, current.Province).Content
                is not DurationRule { Duration: { Unit: DeadlineUnit.Months, Amount: var months } }
        )
            return record;
        var end = joined.AddMonths(months);
        return record.State == MemberStates.Probationary
            ? record with
            {
                ProbationEnd = record.ProbationEnd ?? end,
            }
            : record with
            {
                VotingFrom = record.VotingFrom ?? record.OfficialDate ?? end,
            };
    }

    private static async Task<ImmutableArray<MemberRow>> HistoryAsync(
        ITransaction session,
        PersonId person,
        Instant now
    ) => [.. await new FactLoader(session.ReadAsync, now).HistoryAsync(person)];

    private static readonly Refusal HasRecords = new(
        "has-records",
        "Mục này đã có ghi nhận (xếp loại, thẻ, khen thưởng …). Nếu trùng với mục khác, đề nghị gộp hai mục.",
        "This entry has records (a rating, a card, an award …). If it doubles another entry, join the two."
    );

    private static readonly Refusal OwnRecord = new(
        "own-record",
        "Đồng chí không sửa được thông tin của chính mình; đề nghị cán bộ khác sửa.",
        "You cannot edit your own record; ask another officer."
    );

    private static Refusal OutOfReach(Organisation cell) =>
        new(
            "out-of-reach",
            $"{cell.Name} ngoài phạm vi của đồng chí; việc này do cán bộ tổ chức cấp trên ghi.",
            $"{cell.NameEn} is out of your reach; the officer above notes this."
        );
}

internal sealed record GuardedRegisterAct(RegisterAct Act) : GuardedAct(GuardedKind.Register);
