using System.Text;
using System.Text.Json;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;
using Procedures.Votes;

namespace Procedures.Api.Tests.Register.Seats;

/// <summary>Whatever one officer does alone, a waiting vote counts the same people afterwards. The vote itself is the oracle.</summary>
[Trait("group", "slow")]
public sealed class VoterGuardTests(AHost host) : IClassFixture<AHost>
{
    private const string Officer = TheRecords.Province;
    private const string Waits = "awaits-approval";
    private const string Reason = "Ghi nhầm";
    private const int OtherCell = 16;

    private const string DecidedByTheCell = """
        { "id": "by-the-cell-1", "definitionId": "by-the-cell", "name": "Chi bộ quyết định", "version": 1,
          "customProperties": { "procedure": { "prefix": "CQ", "subject": "member", "matter": "exemption",
            "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] } } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1,
            "activities": [
              { "id": "start", "type": "Elsa.Start" },
              { "id": "vote", "type": "Procedures.Vote", "body": "decider", "threshold": "competence", "quorum": "quorum.cell",
                "who": [ { "role": "cell-secretary", "of": "cell" } ] },
              { "id": "done", "type": "Elsa.Finish", "result": "done" } ],
            "connections": [
              { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "vote" } },
              { "source": { "activity": "vote", "port": "reached" }, "target": { "activity": "done" } },
              { "source": { "activity": "vote", "port": "not-reached" }, "target": { "activity": "done" } },
              { "source": { "activity": "vote", "port": "no-meeting" }, "target": { "activity": "vote" } } ] } }
        """;

    private readonly Random random = new(5);
    private readonly Dictionary<Type, HashSet<string?>> answers = [];

    private enum Past
    {
        Plain,
        MarkedFromLater,
        Probationary,
        Moved,
        Died,
        Removed,
    }

    private Instant Now => host.Get<CaseClock>().Now;
    private DateOnly Today => Now.Day;
    private OrganisationDirectory Directory => host.Get<ReferenceDataCache>().Current.Directory;
    private PaperMark Paper => new("7-QĐ/ĐU", Today);

    [Theory, InlineData("cell-vote"), InlineData("decision-vote")]
    public async Task No_act_with_any_marks_changes_the_count_without_a_second_person(string step)
    {
        var vote = await OpenVoteAsync(step);
        var first = await FirstRowOfAVoterAsync(vote);
        var officer = await ViewerAsync(Officer);
        var duplicate = new PersonId((await host.PlainMembersAsync(OtherCell))[0]);
        DateOnly[] days = [first.ValidFrom.AddDays(-10), Today.AddDays(-2), Today, Today.AddDays(20)];

        foreach (var marked in WithEveryCombinationOfMarks(first.Record))
        foreach (var past in Enum.GetValues<Past>())
        {
            var rows = HistoryOf(first, marked, past);
            await WriteAsync(rows);
            var before = await CountAsync(vote, days);
            foreach (var act in ActsOn(MemberHistory.AsOf(rows, Today, Now)!, past, days[0], duplicate))
            {
                var refusal = (await host.Get<RegisterCommands>().DoAsync(officer, act)).Refusal;
                answers.TryAdd(act.GetType(), []);
                answers[act.GetType()].Add(refusal?.Code);
                if (refusal is not null)
                    continue;
                (await CountAsync(vote, days)).ShouldBe(before, $"{past}, {string.Join(' ', marked.Marks)}: {act}");
                await WriteAsync(HistoryOf(first, marked, past));
            }
        }

        await WriteAsync(HistoryOf(first, first.Record, Past.Plain));
        var kinds = typeof(MemberAct).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(MemberAct)));
        answers.Keys.ShouldBe(kinds, ignoreOrder: true);
        answers.ShouldAllBe(kind => kind.Value.Contains(Waits) || kind.Value.Contains(null));
        answers[typeof(EditMember)].ShouldContain(Waits);
    }

    [Fact]
    public async Task A_change_that_no_vote_counts_needs_no_second_person()
    {
        var record = (await FirstRowOfAVoterAsync(await OpenVoteAsync("cell-vote"))).Record;
        var abroad = new EditMember(record, record with { Overseas = !record.Overseas }, Today.AddDays(-2));

        (await host.Get<RegisterCommands>().DoAsync(await ViewerAsync(Officer), abroad)).Refusal.ShouldBeNull();
    }

    [Fact]
    public async Task A_vote_waits_in_a_cell_also_where_the_competence_table_names_the_cell()
    {
        const int Cell = 19;
        var members = await host.PlainMembersAsync(Cell);
        await host.Get<DefinitionStore>().ImportAsync(DecidedByTheCell, publish: true);
        await host.OpenAboutAsync("by-the-cell", Cell, members[0]);

        await host.TryAsync(Officer, $"/api/members/{members[^1]}/change", new { exempt = true, from = Today })
            .ProblemAsync(409, Waits);
    }

    [Fact]
    public async Task An_officer_who_accepts_their_own_proposal_is_only_one_person()
    {
        const int Cell = 18;
        var person = (await ViewerAsync(Officer)).Person;
        var post = new
        {
            role = Roles.CellDeputy,
            organisation = Cell,
            from = Today,
        };
        await host.DoAsync(TheRecords.Administrator, $"/api/users/{person}/posts", post);
        var members = await host.PlainMembersAsync(Cell);

        await (await ProposeAndAcceptAsync(TheRecords.SecretaryOf(Cell), members[^1])).JsonAsync();
        await ProposeAndAcceptAsync(Officer, members[^2]).ProblemAsync(409, Waits);
    }

    [Fact]
    public async Task The_first_list_of_a_cell_needs_no_second_person_but_undoing_it_on_a_later_day_does()
    {
        var (_, list) = await ImportFirstListYesterdayAsync("Người Mẫu Đầu");

        await host.TryAsync(Officer, $"{list}/undo", new { }).ProblemAsync(409, Waits);
    }

    [Fact]
    public async Task A_correction_waits_if_it_changes_a_vote_from_before_the_first_list()
    {
        var (cell, _) = await ImportFirstListYesterdayAsync("Người Mẫu Khác");
        var member = (await host.GetAsync(Officer, $"/api/members?organisation={cell.Id}")).Items().Single().Id();
        Task<HttpResponseMessage> RecognisedOn(DateOnly officialDate) =>
            host.TryAsync(Officer, $"/api/members/{member}/correct", new { officialDate, reason = Reason });

        await RecognisedOn(cell.Founded.AddDays(-5)).JsonAsync();
        await RecognisedOn(cell.Founded.AddDays(5)).ProblemAsync(409, Waits);
    }

    [Fact]
    public async Task What_a_case_changed_on_the_day_of_the_first_list_does_not_hold_earlier_even_after_an_edit()
    {
        var (cell, _) = await ImportFirstListYesterdayAsync("Người Mẫu Miễn");
        var (database, now, before) = (host.Get<IDatabase>(), host.Get<CaseClock>().Now, Today.AddDays(-5));
        async Task<MemberRecord[]> RollAsync()
        {
            var (query, members) = DaysBeforeRegister.BuildRollQuery(cell.Id, before);
            await database.Reader(default)([query]);
            return [.. members().Select(member => member.Record)];
        }
        var listed = new MemberRow((await RollAsync()).Single(), Today.AddDays(-1), null, now, "list");
        var exempted = listed with
        {
            Record = listed.Record with { Exempt = true },
            Cause = MemberRow.CauseOf(new(Guid.NewGuid()), 2),
        };

        var renamed = exempted with
        {
            Record = exempted.Record with { Name = "Người Mẫu Miện" },
            Cause = RegisterRows.CauseOf(1),
        };

        await database.WriteAsync([.. RegisterRows.BuildCalls([listed], [exempted, renamed], Directory, now)]);

        var expected = listed.Record with { Name = renamed.Record.Name };
        (await RollAsync()).ShouldBe([expected]);
        DaysBeforeRegister.KnownOn([listed, exempted, renamed], before, now).ShouldBe(expected);
    }

    [Fact]
    public async Task A_list_that_adds_a_voter_under_a_waiting_vote_waits()
    {
        var cell = Directory.Get((await OpenVoteAsync("cell-vote")).Organisation).Code;

        var list = await UploadAsync($"Người Mẫu Sau,01/02/1981,03/02/2005,03/02/2006,{cell}");

        await host.TryAsync(Officer, $"{list}/confirm", new { }).ProblemAsync(409, Waits);
    }

    private static IEnumerable<MemberRecord> WithEveryCombinationOfMarks(MemberRecord record) =>
        MemberMark.All.Aggregate<MemberMark, IEnumerable<MemberRecord>>([record], (records, mark) =>
            records.SelectMany(known => new[] { mark.Set(known, false), mark.Set(known, true) })
        );

    /// <summary>Rows that cover the member's whole history.</summary>
    private MemberRow[] HistoryOf(MemberRow first, MemberRecord marked, Past past)
    {
        var lastWeek = Today.AddDays(-7);
        return past switch
        {
            Past.Plain => [From(first.ValidFrom, marked)],
            Past.MarkedFromLater => [From(first.ValidFrom, first.Record), From(Today.AddDays(10), marked)],
            Past.Probationary => [From(first.ValidFrom, marked with { State = MemberStates.Probationary })],
            Past.Moved => [From(first.ValidFrom, marked with { Cell = new(OtherCell) }), From(lastWeek, marked)],
            Past.Died => [From(first.ValidFrom, marked), From(lastWeek, marked with { State = MemberStates.Deceased })],
            _ => [From(first.ValidFrom, marked), From(first.ValidFrom, marked with { State = MemberStates.Out })],
        };

        MemberRow From(DateOnly day, MemberRecord record) => new(record, day, null, Now, $"scene {record.State}");
    }

    private IEnumerable<MemberAct> ActsOn(MemberRecord record, Past past, DateOnly beforeRegister, PersonId duplicate)
    {
        var person = record.Id;
        DateOnly Day() => Today.AddDays(-3 * random.Next(2));
        EditMember Edit(MemberRecord wanted) => new(record, wanted, random.Next(3) == 0 ? null : Day(), Paper, Reason);
        EditMember Correct(MemberRecord wanted) => new(record, wanted, From: null, Paper, Reason);
        MemberRecord AtRandom() =>
            MemberMark.All.Aggregate(record, (known, mark) => mark.Set(known, random.Next(2) == 0));

        var lastEvent = past switch
        {
            Past.Moved => MemberEvent.Move,
            Past.Died => MemberEvent.End,
            _ => MemberEvent.Removal,
        };
        return past switch
        {
            Past.Plain =>
            [
                .. MemberMark.All.Select(mark => Edit(mark.Set(record, !mark.IsOn(record)))),
                Edit(AtRandom()),
                Edit(record with { Cell = new(OtherCell) }),
                Correct(record with { State = MemberStates.Probationary }),
                Correct(record with { VotingFrom = beforeRegister.AddDays(1) }),
                Correct(record with { OfficialDate = beforeRegister.AddDays(1) }),
                new MoveMember(person, new(OtherCell), Day(), Paper),
                new EndMember(person, MemberActs.ExitStates[random.Next(MemberActs.ExitStates.Length)], Day(), Paper),
                new RemoveMember(person, SameAs: duplicate, Reason),
                new AddMember(record with { Id = default, MemberNumber = null }, Day(), Another: true),
            ],
            Past.MarkedFromLater => [Edit(AtRandom())],
            Past.Probationary => [new RecogniseMember(person, Day(), Paper)],
            _ => [new AmendMember(person, lastEvent, random.Next(2) == 0 ? null : Day(), Reason)],
        };
    }

    private async Task WriteAsync(MemberRow[] rows) =>
        await host.Get<IDatabase>()
            .WriteAsync([
                .. rows.Select(RegisterRows.MemberCall),
                RegisterRows.PersonCall(MemberHistory.AsOf(rows, Today, Now)!, Directory, Today),
            ]);

    /// <summary>Who counts on each day, and who counts only if they come.</summary>
    private async Task<string[]> CountAsync(CaseState vote, DateOnly[] days)
    {
        var counts = new List<string>();
        foreach (var day in days)
        {
            var voters = await BaseOnAsync(vote, day);
            var ifPresent = voters.Excluded.Where(member =>
                member.Reason is ExclusionReasons.ExemptAndAbsent or ExclusionReasons.TemporaryElsewhere
            );
            counts.Add(
                $"{day}: {string.Join(' ', voters.Counted.Select(member => member.Member))}; "
                    + string.Join(' ', ifPresent.Select(member => member.Member))
            );
        }
        return [.. counts];
    }

    private async Task<VoteBase> BaseOnAsync(CaseState vote, DateOnly day)
    {
        var typed = JsonSerializer.SerializeToElement(new { meetingDate = day });
        var offer = await host.Get<CaseDryRun>()
            .OfferAsync(vote, vote.WorkItems.Keys.Single(), Actor.Clock, typed, withExamples: false);
        offer.Vote.ShouldNotBeNull().On.ShouldBe(day);
        return offer.Vote.Base;
    }

    private async Task<CaseState> OpenVoteAsync(string step)
    {
        var robot = new Robot(host);
        var applicant = new
        {
            kind = "applicant",
            name = "Người Mẫu Một",
            birthDate = new DateOnly(1996, 1, 1).AddDays((int)await host.CountAsync("select count(*) from cases")),
        };
        var id = (await robot.OpenAsync("admission", applicant)).Text("id");
        await robot.DriveAsync(id, until: step);
        return (await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, new CaseId(Guid.Parse(id))))!.State;
    }

    /// <summary>A voter without a case, whom nothing but this vote protects.</summary>
    private async Task<MemberRow> FirstRowOfAVoterAsync(CaseState vote)
    {
        var voters = await BaseOnAsync(vote, Today);
        var loader = new FactLoader(queries => host.Get<IDatabase>().ReadAsync(default, queries), Now);
        foreach (var person in voters.Counted.Reverse().Select(member => member.Member))
        {
            var first = (await loader.HistoryAsync(person))[0];
            var isProtected = voters.Committee ? first.Cell.Value == host.Cell : Directory.AllSeatsOf(person).Any();
            if (!isProtected && (await host.GetAsync(Officer, $"/api/members/{person}")).Items("cases").Length == 0)
                return first;
        }
        throw new InvalidOperationException("The demo has no such voter.");
    }

    private async Task<Viewer> ViewerAsync(string user)
    {
        var account = (await host.Get<AccountStore>().FindAsync(user))!;
        return Viewer.Create(user, account.Person, user, account.Name, Directory, Today);
    }

    private async Task<HttpResponseMessage> ProposeAndAcceptAsync(string proposer, int member)
    {
        await host.DoAsync(proposer, $"/api/members/{member}/propose", new { exempt = true, reason = Reason });
        var proposal = await host.CountAsync("select max(id) from proposals");
        return await host.TryAsync(Officer, $"/api/proposals/{proposal}/accept", new { });
    }

    private async Task<(Organisation Cell, string Import)> ImportFirstListYesterdayAsync(string member)
    {
        var model = OrganisationProfile.From(Directory.Get(new(OtherCell)), Today);
        var profile = new OrganisationProfile($"Chi bộ {member}", member, "", model.Type, model.Kind, model.Area);
        var parent = Directory.ParentAt(new(OtherCell), Today)!.Value;
        var founded = await host.Get<RegisterCommands>()
            .DoAsync(await ViewerAsync(Officer), new FoundOrganisation(profile, parent, Today.AddDays(-30), Paper));
        founded.Refusal.ShouldBeNull();
        var cell = Directory.Get(founded.Organisation!.Value);

        var list = await UploadAsync($"{member},01/02/1980,03/02/2005,03/02/2006,{cell.Code}");
        await host.TryAsync(Officer, $"{list}/confirm", new { }).JsonAsync();
        await host.MoveClockAsync($"{Today.AddDays(1):yyyy-MM-dd}");
        return (cell, list);
    }

    /// <returns>the address of the import</returns>
    private async Task<string> UploadAsync(string row)
    {
        using var list = new ByteArrayContent(
            Encoding.UTF8.GetBytes($"Họ và tên,Ngày sinh,Ngày vào Đảng,Ngày chính thức,Mã chi bộ\n{row}")
        );
        list.Headers.ContentType = new("application/octet-stream");
        var officer = await host.AsAsync(Officer);
        var import = await officer.PostAsync("/api/imports?kind=members&name=ds.csv", list).JsonAsync();
        var address = $"/api/imports/{import.Id("number")}";
        await Eventually.TrueAsync(
            async () => (await host.GetAsync(Officer, address)).Text("state") == "read",
            "the list is read"
        );
        return address;
    }
}
