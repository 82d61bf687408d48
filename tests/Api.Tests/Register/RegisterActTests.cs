using System.Text.Json;
using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Database;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Register;

/// <summary>Organisations and members edited by hand over the real host.</summary>
[Collection<WithChangingRegister>]
public sealed class RegisterActTests(AHost host)
{
    private Task<HttpClient> OfficerAsync() => host.AsAsync(host.UserWith("provincial-organisation-officer"));

    private static object NewMember(string name, int cell, string born = "25/09/1961") =>
        new
        {
            name,
            birthDate = born,
            sex = "male",
            ethnicity = "kinh",
            cell,
            state = "official",
            joinDate = "4/1988",
            officialDate = "",
        };

    private static async Task<string> FieldErrorAsync(Task<HttpResponseMessage> answer, string field) =>
        (await answer.ProblemAsync(422, "invalid"))
            .GetProperty("errors")
            .EnumerateObject()
            .Single(error => error.Name == field)
            .Value[0]
            .GetString()!;

    [Fact]
    public async Task A_member_number_is_refused_until_its_holder_has_another()
    {
        var http = await OfficerAsync();
        var cell = await NewCellAsync(http, "Chi bộ thôn 96");
        var first = await AddMemberAsync(http, "Hồ Văn Mẫu 9601", cell);
        var second = await AddMemberAsync(http, "Hồ Văn Mẫu 9602", cell);
        await NumberAsync(first, "009601-GL").JsonAsync();

        (await FieldErrorAsync(NumberAsync(second, "009601-gl"), "memberNumber")).ShouldBe(MemberNumberRule.Taken.Vi);

        await NumberAsync(first, "009603-GL").JsonAsync();
        await NumberAsync(second, "009601-GL").JsonAsync();

        Task<HttpResponseMessage> NumberAsync(int person, string memberNumber) =>
            http.PostAsJsonAsync($"/api/members/{person}/correct", new { memberNumber, reason = "Theo lý lịch" });
    }

    [Fact]
    public async Task The_list_of_organisations_counts_members_as_their_pages_do()
    {
        var http = await OfficerAsync();
        var cell = await NewCellAsync(http, "Chi bộ thôn 95");
        await AddMemberAsync(http, "Hồ Văn Mẫu 9501", cell);

        var listed = (await http.GetAsync("/api/organisations").JsonAsync()).Items().ToDictionary(IdOf, MembersOf);

        listed[cell].ShouldBe(1);
        foreach (var unit in (int[])[cell, DemoProvince.MainCommittee.Value, DemoProvince.Province.Value])
            listed[unit].ShouldBe(MembersOf(await http.GetAsync($"/api/organisations/{unit}").JsonAsync()));

        static int IdOf(JsonElement unit) => unit.GetProperty("id").GetInt32();
        static int MembersOf(JsonElement unit) => unit.GetProperty("members").GetInt32();
    }

    [Fact]
    public async Task A_case_and_its_row_in_the_list_follow_a_corrected_name()
    {
        var officer = await OfficerAsync();
        var id = (await host.OpenAdmissionAsync("Hồ Văn Sai 9401")).Text("id");
        await host.AdvanceAsync(id, "application");
        var person = (await SubjectAsync()).GetProperty("id").GetInt32();

        var correction = new { name = "Hồ Văn Đúng 9401", reason = "Theo lý lịch" };
        await officer.PostAsJsonAsync($"/api/members/{person}/correct", correction).JsonAsync();

        (await SubjectAsync()).Text("name").ShouldBe(correction.name);
        var row = (await officer.GetAsync("/api/cases?q=9401").JsonAsync()).Items().ShouldHaveSingleItem();
        row.GetProperty("subject").Text("name").ShouldBe(correction.name);

        async Task<JsonElement> SubjectAsync() =>
            (await officer.GetAsync($"/api/cases/{id}").JsonAsync()).GetProperty("subject");
    }

    [Fact]
    public async Task Namesakes_in_a_form_are_told_apart_by_the_least_that_differs()
    {
        var http = await OfficerAsync();
        var cell = await NewCellAsync(http, "Chi bộ thôn 97");
        await AddMemberAsync(http, "Lò Văn Hòa", cell, "25/09/1961");
        await AddMemberAsync(http, "Lò Văn Hòa", cell, "25/09/1962");
        await AddMemberAsync(http, "Vi Văn Lặp", cell, "01/02/1960");
        await AddMemberAsync(http, "Vi Văn Lặp", cell, "03/04/1960");
        await AddMemberAsync(http, "Vi Văn Một", cell);
        var officer = await host.AsAsync("tochuc.trungtam");
        var subject = new
        {
            kind = "applicant",
            name = "Hà Thị Mẫu 9701",
            birthDate = "1996-03-10",
        };
        var admission = new
        {
            procedure = "admission",
            organisation = cell,
            subject,
        };

        var opened = await officer.PostAsJsonAsync("/api/cases", admission).JsonAsync();

        var item = await officer.GetAsync($"/api/work-items/{opened.Items("openWorkItems")[0].Text("id")}").JsonAsync();
        var mentor = item.GetProperty("form").Items("fields").First(field => field.Text("type") == "member");
        mentor
            .Items("options")
            .Select(option => option.Text("label"))
            .ShouldBe(
                [
                    "Lò Văn Hòa (sinh năm 1961)",
                    "Lò Văn Hòa (sinh năm 1962)",
                    "Vi Văn Lặp (sinh 01/02/1960)",
                    "Vi Văn Lặp (sinh 03/04/1960)",
                    "Vi Văn Một",
                ],
                ignoreOrder: true
            );
        await officer.CompleteAsync(item, ACase.Examples(item), item.Items("outcomes")[0].Text("id")).JsonAsync();
        (await officer.GetStringAsync($"/api/cases/{opened.Text("id")}/content")).ShouldContain(
            "Lò Văn Hòa (sinh năm 196"
        );
    }

    [Fact]
    public async Task A_case_shows_its_past_with_the_names_of_that_time()
    {
        var http = await OfficerAsync();
        var cell = await NewCellAsync(http, "Chi bộ thôn 98");
        var mentor = await AddMemberAsync(http, "Lò Văn Cũ", cell);
        var officer = await host.AsAsync("tochuc.trungtam");
        var opened = await officer.TryOpenAdmissionAsync(cell).JsonAsync();
        var item = await officer.GetAsync($"/api/work-items/{ACase.FirstItem(opened)}").JsonAsync();
        await officer.CompleteAsync(item, ACase.Examples(item), item.Items("outcomes")[0].Text("id")).JsonAsync();

        var renaming = new { name = "Lò Văn Mới", reason = "Đổi tên" };
        await http.PostAsJsonAsync($"/api/members/{mentor}/correct", renaming).JsonAsync();
        await http.PostAsJsonAsync($"/api/organisations/{cell}/correct", renaming with { name = "Chi bộ Mới" })
            .JsonAsync();

        var content = await officer.GetStringAsync($"/api/cases/{opened.Text("id")}/content");
        var history = await officer.GetStringAsync($"/api/cases/{opened.Text("id")}/events");
        content.ShouldContain("Lò Văn Cũ");
        history.ShouldContain("Chi bộ thôn 98");
        content.ShouldNotContain("Lò Văn Mới");
        history.ShouldNotContain("Chi bộ Mới");
    }

    [Fact]
    public async Task A_cell_with_members_is_not_dissolved_and_a_commune_cannot_move_below_its_own_cell()
    {
        var http = await OfficerAsync();
        var cell = await NewCellAsync(http, "Chi bộ thôn 27");
        foreach (var number in new[] { 1, 2, 3 })
            await http.PostAsJsonAsync("/api/members", NewMember($"Hồ Văn Mẫu 270{number}", cell)).JsonAsync();

        (
            await FieldErrorAsync(
                http.PostAsJsonAsync($"/api/organisations/{cell}/end", new { lastDay = "04/01/2026" }),
                "members"
            )
        ).ShouldBe("Còn 3 đảng viên chưa có nơi sinh hoạt mới.");
        (
            await FieldErrorAsync(
                http.PostAsJsonAsync(
                    $"/api/organisations/{DemoProvince.Commune}/move",
                    new { parent = cell, from = "05/01/2026" }
                ),
                "parent"
            )
        ).ShouldStartWith("Chi bộ thôn 27 nằm trong chính ");
    }

    [Fact]
    public async Task A_member_is_added_once_and_partial_dates_are_kept()
    {
        var http = await OfficerAsync();
        var added = await http.PostAsJsonAsync("/api/members", NewMember("Trần Văn Mẫu 2801", host.Cell, "1961"))
            .JsonAsync();

        var person = added.GetProperty("person").GetInt32();
        var member = (await http.GetAsync($"/api/members/{person}").JsonAsync()).GetProperty("member");
        (member.Text("birthKnown"), member.Text("joinKnown")).ShouldBe(("year", "month"));
        (
            await http.PostAsJsonAsync("/api/members", NewMember("TRẦN VĂN MẪU 2801", host.Cell))
                .ProblemAsync(409, "person-exists")
        )
            .Text("title")
            .ShouldStartWith("Đã có Trần Văn Mẫu 2801, sinh 1961, ở ");
    }

    [Fact]
    public async Task A_correction_needs_a_reason_and_its_history_says_who_and_why()
    {
        var http = await OfficerAsync();
        var person = (await http.PostAsJsonAsync("/api/members", NewMember("Lê Văn Mẫu 2901", host.Cell)).JsonAsync())
            .GetProperty("person")
            .GetInt32();

        await http.PostAsJsonAsync($"/api/members/{person}/correct", new { birthDate = "25/09/1962" })
            .ProblemAsync(422, "invalid");
        var preview = await http.PostAsJsonAsync(
                $"/api/members/{person}/correct?preview=true",
                new { birthDate = "25/09/1962", reason = "gõ nhầm năm sinh" }
            )
            .JsonAsync();
        preview.Text("detail").ShouldBe("Ngày sinh: 25/09/1961 → 25/09/1962");
        await http.PostAsJsonAsync(
                $"/api/members/{person}/correct",
                new { birthDate = "25/09/1962", reason = "gõ nhầm năm sinh" }
            )
            .JsonAsync();

        var page = await http.GetAsync($"/api/members/{person}").JsonAsync();
        page.GetProperty("member").Text("birthDate").ShouldBe("1962-09-25");
        page.Items("history")
            .Select(row => row.Text("cause"))
            .ShouldContain(cause =>
                cause.StartsWith("Sửa ngày 05/01/2026, ", StringComparison.Ordinal)
                && cause.EndsWith(": gõ nhầm năm sinh", StringComparison.Ordinal)
            );
    }

    [Fact]
    public async Task Nobody_moves_or_leaves_without_a_paper_and_a_death_needs_none()
    {
        var http = await OfficerAsync();
        var cell = await NewCellAsync(http, "Chi bộ thôn 30");
        var person = (await http.PostAsJsonAsync("/api/members", NewMember("Bùi Văn Mẫu 3001", host.Cell)).JsonAsync())
            .GetProperty("person")
            .GetInt32();

        await http.PostAsJsonAsync($"/api/members/{person}/move", new { to = cell, from = "05/01/2026" })
            .ProblemAsync(422, "invalid");
        await http.PostAsJsonAsync($"/api/members/{person}/end", new { state = "expelled", from = "05/01/2026" })
            .ProblemAsync(422, "invalid");
        await http.PostAsJsonAsync(
                $"/api/members/{person}/move",
                new
                {
                    to = cell,
                    from = "05/01/2026",
                    paperNumber = "12-QĐ/ĐU",
                    paperDate = "05/01/2026",
                }
            )
            .JsonAsync();
        (await http.GetAsync($"/api/members/{person}").JsonAsync())
            .GetProperty("member")
            .GetProperty("cell")
            .GetProperty("id")
            .GetInt32()
            .ShouldBe(cell);
        await http.PostAsJsonAsync($"/api/members/{person}/end", new { state = "deceased", from = "05/01/2026" })
            .JsonAsync();
        (await http.GetAsync($"/api/members/{person}").JsonAsync())
            .GetProperty("member")
            .Text("state")
            .ShouldBe("deceased");
    }

    [Fact]
    public async Task A_duplicate_code_is_refused_and_a_repeated_request_creates_one_organisation()
    {
        var http = await OfficerAsync();
        var usedCode = (await http.GetAsync($"/api/organisations/{host.Cell}").JsonAsync()).Text("code");
        var body = new
        {
            name = "Chi bộ thôn 31",
            type = "cell",
            parent = DemoProvince.MainCommittee.Value,
            from = "05/01/2026",
        };
        (
            await FieldErrorAsync(
                http.PostAsJsonAsync(
                    "/api/organisations",
                    new
                    {
                        body.name,
                        body.type,
                        body.parent,
                        code = usedCode,
                    }
                ),
                "code"
            )
        ).ShouldStartWith($"Mã {usedCode} đã dùng cho ");
        (
            await FieldErrorAsync(
                http.PostAsJsonAsync(
                    "/api/organisations",
                    new
                    {
                        body.name,
                        body.type,
                        parent = host.Cell,
                    }
                ),
                "parent"
            )
        ).ShouldBe("Chi bộ không có tổ chức trực thuộc.");

        http.DefaultRequestHeaders.Add("Idempotency-Key", "thon-31");
        var first = await http.PostAsJsonAsync("/api/organisations", body).JsonAsync();
        var again = await http.PostAsJsonAsync("/api/organisations", body).JsonAsync();
        (again.GetProperty("organisation").GetInt32(), again.GetProperty("repeated").GetBoolean()).ShouldBe(
            (first.GetProperty("organisation").GetInt32(), true)
        );
    }

    [Fact]
    public async Task A_secretary_cannot_edit_a_member_and_an_officer_cannot_edit_their_own_record()
    {
        var secretary = await host.AsAsync(host.Secretary);
        var person = (await secretary.GetAsync("/api/members").JsonAsync()).Items()[0].GetProperty("id").GetInt32();
        await secretary
            .PostAsJsonAsync($"/api/members/{person}/correct", new { name = "Khác", reason = "thử" })
            .ProblemAsync(403, "not-allowed");

        var officer = await OfficerAsync();
        var own = (await officer.GetAsync("/api/me").JsonAsync()).GetProperty("person").GetInt32();
        await officer
            .PostAsJsonAsync($"/api/members/{own}/correct", new { name = "Khác", reason = "thử" })
            .ProblemAsync(409, "own-record");
    }

    private static async Task<int> AddMemberAsync(HttpClient http, string name, int cell, string born = "25/09/1961")
    {
        var added = await http.PostAsJsonAsync("/api/members", NewMember(name, cell, born)).JsonAsync();
        return added.GetProperty("person").GetInt32();
    }

    private static async Task<int> NewCellAsync(HttpClient http, string name) => (
            await http.PostAsJsonAsync(
                    "/api/organisations",
                    new
                    {
                        name,
                        type = "cell",
                        parent = DemoProvince.MainCommittee.Value,
                        from = "01/01/2026",
                    }
                )
                .JsonAsync()
        ).GetProperty("organisation").GetInt32();
}

/// <summary>What an act writes, on both databases.</summary>
public abstract class RegisterRowsTests(StoreUnderTest store)
{
    [Fact]
    public async Task A_merged_cell_hands_its_members_and_open_cases_to_the_other()
    {
        using var rerouting = new Rerouting(
            store.Runner,
            store.Get<ReferenceDataCache>(),
            store.Get<ReroutingStore>(),
            store.Get<ScheduleStore>(),
            store.Get<UnitPathStore>(),
            store.Get<CaseClock>(),
            store.Get<Quarantine>(),
            Microsoft.Extensions.Logging.Abstractions.NullLogger<Rerouting>.Instance
        );
        var commands = new RegisterCommands(
            new MovePreview(
                store.Get<MemberStore>(),
                store.Get<OpenCaseStore>(),
                store.DryRun,
                store.Get<ReferenceDataCache>(),
                store.Get<CaseClock>()
            ),
            store.Store,
            store.Get<ReferenceDataCache>(),
            store.Get<CaseClock>(),
            rerouting,
            new SubCaseUpdates(
                store.Get<OpenCaseStore>(),
                store.Runner,
                store.DryRun,
                store.Get<ReferenceDataCache>(),
                store.Get<CaseClock>(),
                Microsoft.Extensions.Logging.Abstractions.NullLogger<SubCaseUpdates>.Instance
            ),
            store.Runner,
            store.Get<TwoPersonRule>()
        );
        var holder = StoreUnderTest.Holder(Roles.ProvincialOrganisationOfficer, store.Directory.Root);
        var officer = Viewer.Create("", holder.Person, "", holder.Name, store.Directory, DemoProvince.Start);
        var @case = await store.OpenAsync();
        var from = StoreUnderTest.Cell;
        var into = store
            .Directory.ChildrenAt(DemoProvince.MainCommittee, DemoProvince.Start)
            .First(id =>
                id != StoreUnderTest.Cell && OrganisationTypes.IsCell(store.Directory.TypeAt(id, DemoProvince.Start))
            );
        var members = store.Get<MemberStore>();
        var before = await members.CountAsync(from);
        var targetCount = await members.CountAsync(into);

        var act = new EndOrganisation(from, DemoProvince.Start.AddDays(-1), into);
        (await commands.PreviewAsync(officer, act))
            .Touches[0]
            .Vi.ShouldStartWith($"{before} đảng viên, 1 hồ sơ đang mở chuyển theo");
        await store
            .Get<AccessRequestStore>()
            .ApprovedAsync(officer, async by => (await commands.DoAsync(by, act)).Refusal);

        (await members.CountAsync(from), await members.CountAsync(into)).ShouldBe((0, before + targetCount));
        (await store.Get<CaseStore>().FindAsync(ReadScope.ForSystem, @case.Id))!.State.Organisation.ShouldBe(into);
        (await store.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }
}

public sealed class SqliteRegisterRowsTests(SqliteUnderTest store)
    : RegisterRowsTests(store),
        IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
public sealed class PostgresRegisterRowsTests(PostgresUnderTest store)
    : RegisterRowsTests(store),
        IClassFixture<PostgresUnderTest>;
