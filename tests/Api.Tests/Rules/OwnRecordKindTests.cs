using System.Net;
using System.Text.Json.Nodes;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Rules;

/// <summary>An office defines a kind of record by its form, and a procedure of its own writes it.</summary>
public abstract class OwnRecordKindTests(AHost host)
{
    private const string NewKind = "/api/rules/rule?variant=record";
    private static readonly int Committee = DemoProvince.MainCommittee.Value;

    [Fact]
    public async Task An_unrestricted_kind_is_summed_for_the_province_and_hidden_from_another_cell()
    {
        await (await AdministratorAsync()).PostAsJsonAsync(NewKind, Kind("Học tập")).JsonAsync();
        await WriteAsync("hoc-tap", await MemberAsync(0), new JsonObject { ["so-gio"] = 7.5 });
        await WriteAsync("hoc-tap", await MemberAsync(1), new JsonObject { ["so-gio"] = 4 });

        var officer = await host.AsAsync(host.UserWith(Roles.ProvincialOrganisationOfficer));
        var list = await officer.GetAsync("/api/units/1/records/hoc-tap?figure=0").JsonAsync();

        list.GetProperty("figure").Text("words").ShouldBe("11,5");
        list.Items().Select(row => row.Items("values")[0].GetString()).ShouldBe(["4", "7,5"]);
        (await officer.GetAsync("/api/units/1/records/hoc-tap?period=2025").JsonAsync()).Items().ShouldBeEmpty();
        var neighbour = await host.AsAsync(host.UserWith(Roles.CellSecretary, notAt: host.Cell));
        await neighbour.GetAsync($"/api/units/{host.Cell}/records/hoc-tap").ProblemAsync(404, "not-found");
    }

    [Fact]
    public async Task Only_its_readers_see_a_personnel_plan_and_a_sanction_silently_ends_an_entry()
    {
        var member = await MemberAsync(2);
        await WriteAsync(
            "plan",
            member,
            new JsonObject
            {
                ["title"] = new JsonObject { ["value"] = "head" },
                ["keptBy"] = Committee,
            }
        );
        var officer = await host.AsAsync(host.UserWith(Roles.OrganisationOfficer, Committee));
        var plan = $"/api/units/{Committee}/records/plan";

        (await officer.GetAsync(plan).JsonAsync())
            .Items()
            .ShouldHaveSingleItem()
            .Items("values")[0]
            .GetString()
            .ShouldBe("Trưởng ban tổ chức");
        foreach (
            var outsider in new[]
            {
                host.UserWith(Roles.Clerk, Committee),
                host.UserWith(Roles.ProvincialOrganisationOfficer),
                host.UserWith(Roles.Administrator),
            }
        )
        {
            var client = await host.AsAsync(outsider);
            (await client.GetAsync(plan)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
            (await client.GetStringAsync($"/api/units/{Committee}/records")).ShouldNotContain("plan");
        }

        await WriteAsync(
            RecordKinds.Sanction,
            member,
            new JsonObject { ["grade"] = new JsonObject { ["value"] = "reprimand" } }
        );

        (await officer.GetAsync(plan).JsonAsync()).Items().ShouldBeEmpty();
        await officer.GetAsync($"{plan}?period=2026-01-01..2026-01-04").ProblemAsync(404, "not-found");
    }

    [Fact]
    public async Task Adding_a_reader_to_a_restricted_kind_needs_a_second_person()
    {
        var administrator = await AdministratorAsync();
        var widened = await administrator.OverrideRequestAsync(
            "rule/record.tenure",
            "2026-01-05",
            ("readers", new JsonArray(Roles.Administrator))
        );

        await administrator.PostAsJsonAsync("/api/rules/rule/record.tenure", widened).ShouldAwaitApprovalAsync(host);

        await administrator.GetAsync("/api/units/1/records/tenure").ProblemAsync(404, "not-found");
    }

    [Fact]
    public async Task Restricting_an_ordinary_kind_needs_a_second_person()
    {
        var administrator = await AdministratorAsync();
        var restricted = await administrator.OverrideRequestAsync(
            "rule/record.regulation",
            "2026-01-05",
            ("readers", new JsonArray(Roles.OrganisationOfficer))
        );

        await administrator
            .PostAsJsonAsync("/api/rules/rule/record.regulation", restricted)
            .ShouldAwaitApprovalAsync(host);
    }

    [Fact]
    public async Task A_figure_of_an_unknown_field_is_refused_with_the_fields_that_fit()
    {
        var answer = (await AdministratorAsync()).PostAsJsonAsync(NewKind, Kind("Tập huấn", summed: "Số buổi"));

        var errors = (await answer.ProblemAsync(422, "invalid")).GetProperty("errors");

        errors.Items("typed.figures[0].field")[0].GetString().ShouldBe("Đề nghị ghi tên một trong các cột: “Số giờ”.");
    }

    private Task<HttpClient> AdministratorAsync() => host.AsAsync(host.UserWith(Roles.Administrator));

    private static object Kind(string recordName, string summed = "số giờ") =>
        new
        {
            from = "2026-01-05",
            state = "assumed",
            reason = "Theo dõi việc học",
            typed = new
            {
                recordName,
                about = "member",
                sentence = $"Sổ {recordName}",
                fields = new[] { new { vi = "Số giờ", type = "number" } },
                figures = new[]
                {
                    new
                    {
                        vi = "Tổng số giờ",
                        measure = "Sum",
                        field = summed,
                    },
                },
            },
        };

    private async Task<int> MemberAsync(int fromEnd)
    {
        var members = await (await host.AsAsync(host.Secretary))
            .GetAsync($"/api/members?organisation={host.Cell}")
            .JsonAsync();
        return members.Items()[^(fromEnd + 1)].GetProperty("id").GetInt32();
    }

    /// <summary>Publishes a procedure that only writes the record, and opens a case of it.</summary>
    private async Task WriteAsync(string kind, int member, JsonObject values)
    {
        var id = $"{kind}-{member}";
        var workflow = $$"""
            { "id": "{{id}}-1", "definitionId": "{{id}}", "name": "Ghi sổ {{id}}", "version": 1,
              "customProperties": { "procedure": { "prefix": "GS", "subject": "member", "class": "B",
                "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] } } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1,
                "activities": [
                  { "id": "start", "type": "Elsa.Start" },
                  { "id": "write", "type": "Procedures.RegisterChange", "effects": [
                    { "kind": "recorded", "record": { "value": "{{kind}}" }, "from": "today", "values": {{values}} } ] },
                  { "id": "end", "type": "Elsa.Finish" } ],
                "connections": [
                  { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "write", "port": "In" } },
                  { "source": { "activity": "write", "port": "Done" }, "target": { "activity": "end", "port": "In" } } ] } }
            """;
        await host.Factory.Services.GetRequiredService<DefinitionStore>().ImportAsync(workflow, publish: true);
        var opening = new
        {
            procedure = id,
            organisation = host.Cell,
            subject = new { kind = "member", id = member },
            data = new { },
        };
        var opened = await (await host.AsAsync(host.Secretary)).PostAsJsonAsync("/api/cases", opening).JsonAsync();
        opened.Text("state").ShouldBe("finished");
    }
}

[Collection<WithOwnBooks>]
public sealed class OwnRecordKindOnSqliteTests(AHost host) : OwnRecordKindTests(host);

[Trait("needs", "postgres")]
[Collection<WithOwnBooksOnPostgres>]
public sealed class OwnRecordKindOnPostgresTests(APostgresHost host) : OwnRecordKindTests(host);
