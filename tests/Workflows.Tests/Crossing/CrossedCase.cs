using System.Text.Json.Nodes;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;

namespace Procedures.Workflows.Tests.Crossing;

/// <summary>Processes one combination in the engine, as the people who get its work.</summary>
internal sealed class CrossedCase
{
    private const int MostSteps = 80;

    private readonly Combination combination;
    private readonly SimulatedProvince province;
    private readonly PersonId member;
    private bool isTakenOver;

    public CrossedCase(Combination combination)
    {
        this.combination = combination;
        var firstDay = combination.StepsBefore is null ? combination.Day : combination.Day.AddDays(-1);
        province = new(
            combination.Unit.Built,
            [combination.Procedure],
            Instant.StartOf(firstDay) + TimeSpan.FromHours(8)
        )
        {
            ChecksReplay = false,
            // no case opens by itself
            Recurring = ("", SceneTree.Cell),
        };
        member = Course.Target == CompetenceTargets.CellCommittee ? SceneTree.Secretary : SceneTree.Official(6);
        MakeTarget();
    }

    public int Steps { get; private set; }

    /// <summary>The outcome of the case with its last ballot, or the code with which its start was refused.</summary>
    public string? End { get; private set; }

    private Course Course => combination.Course;

    /// <summary>Returns what went wrong, or null if the case has ended or was rightly refused at its start.</summary>
    public string? Process()
    {
        var opener = HolderOf(combination.Opener.Role!, combination.Opener.Of!);
        var (@case, opening) = province.Open(combination.Procedure.Id, SceneTree.Cell, SubjectOfCase(), opener);
        if (opening is Refused { Refusal: var refusal })
        {
            End = $"refused at the start: {refusal.Code}";
            return IsTrue(refusal) ? null : $"start: {Words(refusal)}";
        }
        for (; !@case!.State.IsClosed; Steps++)
        {
            if (Steps == combination.StepsBefore)
                province.AdvanceTo(combination.Day);
            if (DoNextStep(@case) is { } fault)
                return fault;
        }
        var ballot = province.Evaluate(@case, run => run.Competence.LastVoted);
        End = $"{@case.State.Outcome} {ballot?.Grade} {ballot?.Body} {ballot?.Organisation}".Trim();
        return FaultOfDecision(@case) ?? FaultOfSanction(@case);
    }

    private bool IsTrue(Refusal refusal) =>
        refusal.Code == "kept-elsewhere" && Course.Target == CompetenceTargets.ProvincialCommittee;

    private string? DoNextStep(SimulatedCase @case)
    {
        if (@case.State.Tokens.Values.FirstOrDefault(token => token.Fault is not null) is { } stuck)
            return $"{stuck.Node}: {stuck.Fault}";
        if (@case.State.WorkItems.Values.FirstOrDefault() is not { } item)
            return "nobody has work";
        if (item.Assignees.IsEmpty)
            return $"{item.Step}: nobody is assigned";
        if (Steps > MostSteps)
            return $"{item.Step}: the case goes in circles";
        var decision = TakeOver(@case) ?? HearAgain(@case) ?? province.Complete(@case, item.Step, WorkAt(@case, item));
        return decision is Refused refused ? $"{item.Step}: {Words(refused.Refusal)}" : null;
    }

    private Decision? TakeOver(SimulatedCase @case)
    {
        if (!Course.IsTakenOver || isTakenOver)
            return null;
        if (province.Interrupts(@case).FirstOrDefault(interrupt => interrupt.TakesOver) is not { } takeover)
            return null;
        isTakenOver = true;
        var head = HolderOf(takeover.Who[0].Role!, takeover.Who[0].Of!);
        return province.Handle(@case, new RaiseInterrupt(takeover.Id, "Lý do mẫu", province.Today) { By = head });
    }

    /// <summary>A level that has become competent since the hearing must hold its own.</summary>
    private Decision? HearAgain(SimulatedCase @case)
    {
        if (province.Interrupts(@case).FirstOrDefault(interrupt => interrupt.Id == "hear-again") is not { } again)
            return null;
        var head = province.Evaluate(@case, run => run.Routing.Assignees(again.Who).First());
        var raise = new RaiseInterrupt(again.Id, "Lý do mẫu", province.Today) { By = SimulatedProvince.ActorOf(head) };
        return province.Handle(@case, raise);
    }

    private ExampleWork WorkAt(SimulatedCase @case, WorkItem item)
    {
        if (Steps == 0 && Course.Answer is var (field, value))
            return new() { Data = new JsonObject { [field] = value.DeepClone() } };
        if (Course.Grade is not { } grade || @case.Definition.Step(item.Step) is not GradedVote)
            return new();
        var ballot = province.PreviewTask(@case, item.Id, SimulatedProvince.ActorOf(item.Assignees[0])).Sheet?.Ballot;
        var isAllowed = ballot?.Grades.Any(offered => offered.Id == grade && offered.Barred is null) == true;
        return isAllowed ? new() { Told = new JsonObject { [grade] = ballot!.Base } } : new();
    }

    /// <summary>Only the organisation that voted last may issue the decision.</summary>
    private static string? FaultOfDecision(SimulatedCase @case)
    {
        var vote = @case
            .Events.OfType<WorkItemCompleted>()
            .LastOrDefault(done => @case.Definition.Step(done.Step) is Vote or GradedVote);
        var decision = @case.State.Papers.LastOrDefault(paper => paper.Step is "decision" or "ratification");
        return decision is null || decision.Issuer == (vote!.Body?.Organisation ?? SceneTree.Cell)
            ? null
            : "the decision is issued by another organisation than the one that voted";
    }

    /// <summary>A sanction must be recorded and announced by the organisation that has voted it.</summary>
    private string? FaultOfSanction(SimulatedCase @case)
    {
        var visits = @case.State.Visits;
        if (@case.State.Outcome != "disciplined" || !visits.TryGetValue("decision-vote", out var vote))
            return null;
        var voter = vote.Body!.Value.Organisation;
        if (FaultOfPower(vote) is { } fault)
            return fault;
        var sanction = province.Register.Records(RecordKinds.Sanction, member, null).Single();
        if (sanction.Data.GetProperty("at").GetInt32() != voter.Value)
            return "the register names another organisation than the one that voted";
        string[] stepsOfDecider = ["announce", "report-up"];
        var elsewhere = stepsOfDecider.FirstOrDefault(step => visits[step].Handler != voter);
        return elsewhere is null ? null : $"{elsewhere}: done by another organisation than the one that voted";
    }

    /// <summary>
    /// A grassroots organisation sanctions no cadre managed from above, and its standing committee no member of its own
    /// committee or a higher one (22-QĐ/TW, art. 11.1.3 and 11.1.4).
    /// </summary>
    private string? FaultOfPower(Visit vote)
    {
        var (voter, body) = (vote.Body!.Value.Organisation, vote.Body.Value.Body);
        var type = province.Organisations.TypeAt(voter, vote.EventDate);
        var isBeyondPower =
            Course.Target == CompetenceTargets.ManagedAbove
            || Course.Target == CompetenceTargets.Committee && body != Bodies.FullCommittee;
        return type == OrganisationTypes.GrassrootsCommittee && isBeyondPower
            ? $"the grassroots {body} has sanctioned somebody beyond its power"
            : null;
    }

    private Subject SubjectOfCase() =>
        combination.Procedure.SubjectKind switch
        {
            Subject.OrganisationKind => new(Subject.OrganisationKind, null, SceneTree.Cell, ""),
            Subject.Member => new(Subject.Member, member, null, ""),
            _ => new(Subject.Applicant, null, null, "Người xin vào Đảng 001"),
        };

    private Actor HolderOf(string role, string place)
    {
        var tree = province.Organisations;
        var organisation = tree.PlaceOfPost(role, place, SceneTree.Cell, province.Today)!.Value;
        HashSet<PersonId> concerned = [member];
        var holders = combination.Procedure.HasCircle
            ? tree.HoldersOfRestrictedTask(role, organisation, province.Today, concerned)
            : tree.Holders(role, organisation, province.Today, concerned);
        return new(holders[0].Person, holders[0].Name, holders[0].Role, holders[0].Organisation);
    }

    private void MakeTarget()
    {
        var tree = province.Organisations;
        var since = province.Today.AddMonths(-8);
        var record = province.Register.Member(member, province.Today, province.Now)!;
        switch (Course.Target)
        {
            case CompetenceTargets.Probationary:
                var probationer = record with
                {
                    State = MemberStates.Probationary,
                    JoinDate = since,
                    ProbationEnd = since.AddYears(1),
                    OfficialDate = null,
                    VotingFrom = null,
                };
                province.Record(probationer, since);
                break;
            case CompetenceTargets.LowerCommittee:
                var parent = tree.ParentAt(SceneTree.Cell, since)!.Value;
                SeatAt(parent == SceneTree.Province ? SceneTree.Commune : parent);
                break;
            case CompetenceTargets.Committee:
                SeatAt(SceneTree.Commune);
                break;
            case CompetenceTargets.ManagedAbove:
                SeatAt(SceneTree.Commune);
                province.Register.AddRecord(
                    member,
                    null,
                    new(0, RecordKinds.PostManagement, since, null, CaseJson.Empty)
                );
                break;
            case CompetenceTargets.ProvincialCommittee:
                SeatAt(SceneTree.Province);
                break;
        }

        void SeatAt(OrganisationId committee)
        {
            var seats = tree.AllSeats.Append(new(committee, Bodies.FullCommittee, member, record.Name, since));
            province.Reorganise(new(1, tree.All, tree.AllPosts, [], seats), "");
        }
    }

    private static string Words(Refusal refusal)
    {
        var errors = refusal.Errors.Select(error => $"[{error.Key}: {error.Value[0].En}]");
        return $"{refusal.Code}: {refusal.Sentence.En} {string.Join(' ', errors)}";
    }
}
