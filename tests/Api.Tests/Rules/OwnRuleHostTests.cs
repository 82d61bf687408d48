using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Rules;

/// <summary>
/// An office overrides a rule. If a decision was received on 5-1-2026, the ceremony is due on 13-2-2026 (thirty working
/// days). With twenty days it is due on 30-1-2026.
/// </summary>
public abstract class OwnRuleHostTests
{
    private protected const string Hold = "ceremony.hold";
    private protected static readonly DateOnly ReceivedOn = new(2026, 1, 5),
        Due = new(2026, 2, 13),
        Earlier = new(2026, 1, 30);

    private protected abstract Task<TimersHost> StartAsync();

    private protected static Viewer As(TimersHost host, string role, OrganisationId? organisation = null)
    {
        var post = TimersHost.As(role, organisation ?? DemoProvince.Province);
        return Viewer.Create(
            "-",
            post.Person!.Value,
            "-",
            post.Name,
            host.Get<ReferenceDataCache>().Current.Directory,
            host.Clock.Today
        );
    }

    /// <summary>The request to change one field of a rule, with a legal basis.</summary>
    private protected static OverrideRequest Changed(
        TimersHost host,
        string rule,
        string field,
        JsonNode value,
        string from,
        string? reason = "Văn bản mới"
    )
    {
        var (_, filled) = host.Get<OverrideCommands>()
            .Form(
                OverrideKinds.Find("rule")!,
                rule,
                "",
                DateOnly.Parse(from, System.Globalization.CultureInfo.InvariantCulture)
            )!
            .Value;
        var form = JsonObject.Create(filled!.Value)!;
        form[field] = value;
        return new(
            from,
            null,
            false,
            false,
            JsonSerializer.SerializeToElement(form),
            new("Quy định", "Ban Chấp hành Trung ương", "300-QĐ/TW", "2026-01-02", "điểm 5"),
            "confirmed",
            reason,
            null
        );
    }

    private protected static async Task<DateOnly> DueAsync(TimersHost host, CaseState @case) =>
        (await host.StateAsync(@case.Id)).Deadlines.Values.Single(deadline => deadline.Of == "ceremony").Due;

    [Fact]
    public async Task A_new_duration_is_previewed_and_then_moves_the_affected_deadlines()
    {
        await using var host = await StartAsync();
        var @case = await host.OpenCeremonyAsync(ReceivedOn);
        var secret = await host.OpenCeremonyAsync(ReceivedOn, "Người xin vào Đảng 015", SmallProcedures.SecretCeremony);
        var request = Changed(host, Hold, "amount", 20, "2026-01-05");
        var editor = As(host, Roles.ProvincialOrganisationHead);

        var (preview, refused) = await host.Get<OverridePreviews>()
            .PreviewAsync(editor, "rule", Hold, "", request, Language.Vietnamese);
        refused.ShouldBeNull();
        preview!.After.ShouldBe(
            "Lễ kết nạp trong 20 ngày làm việc kể từ ngày chi bộ nhận quyết định (quyết định ký đến 25-7-2026)"
        );
        preview.Until.ShouldBe(new DateOnly(2026, 4, 7), "294-QĐ/TW, 4.1 ends then, and the next version begins");
        preview.MovedDeadlines.ShouldBe(1, "the need-to-know one moves too, but is shown to nobody");
        var move = preview.Moves.ShouldHaveSingleItem();
        (move.Case, move.Deadline, move.From, move.To).ShouldBe((@case.Id.ToString(), "Lễ kết nạp", Due, Earlier));
        preview.There.ShouldBe(1, "nobody is told that the other waits for a step of that length");
        (preview.Cases[0].Case, preview.Cases[0].Step).ShouldBe((@case.Id.ToString(), "Lễ kết nạp"));
        (await DueAsync(host, @case)).ShouldBe(Due, "a preview writes nothing");

        (await host.Get<OverrideCommands>().EnterAsync(editor, "rule", Hold, "", request)).Refusal.ShouldBeNull();
        await host.Get<Recounts>().RunAsync();
        (await DueAsync(host, @case)).ShouldBe(Earlier);
        (await DueAsync(host, secret)).ShouldBe(Earlier);
        (await host.Get<Recounts>().RunAsync()).ShouldBe(0);
        (await host.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }

    [Fact]
    public async Task An_override_is_refused_without_permission_when_stale_or_without_a_basis_and_a_reason()
    {
        await using var host = await StartAsync();
        var commands = host.Get<OverrideCommands>();
        var request = Changed(host, Hold, "amount", 20, "2026-02-01") with { Seen = 0 };
        (
            await commands.EnterAsync(As(host, Roles.CellSecretary, DemoProvince.MainCell), "rule", Hold, "", request)
        ).Refusal!.Code.ShouldBe("not-allowed");
        (await commands.EnterAsync(As(host, Roles.Administrator), "rule", Hold, "", request)).Refusal.ShouldBeNull();
        (
            await commands.EnterAsync(
                As(host, Roles.Administrator),
                "rule",
                Hold,
                "",
                Changed(host, Hold, "amount", 25, "2026-02-01") with
                {
                    Seen = 0,
                }
            )
        ).Refusal!.Code.ShouldBe("changed-meanwhile");
        var withoutBasis = (
            await commands.EnterAsync(
                As(host, Roles.Administrator),
                "rule",
                Hold,
                "",
                Changed(host, Hold, "amount", 25, "2026-03-01", reason: null) with
                {
                    Basis = null,
                }
            )
        ).Refusal!;
        withoutBasis.Errors.Keys.ShouldBe(["basis.number", "reason"]);
    }

    [Fact]
    public async Task An_exported_override_is_imported_elsewhere_and_can_be_reset_from_a_date()
    {
        await using var host = await StartAsync();
        var editor = As(host, Roles.Administrator);
        await host.Get<OverrideCommands>()
            .EnterAsync(editor, "rule", Hold, "", Changed(host, Hold, "amount", 20, "2026-02-01"));
        var file = OverrideFile.Write(host.Get<ReferenceDataCache>().Current.Overrides, "Tỉnh ủy", host.Clock.Today);

        await using var commune = await StartAsync();
        var exchange = commune.Get<OverrideExchange>();
        (await exchange.PreviewAsync(editor, "quy-dinh.json", file, Language.Vietnamese))
            .Value!.ShouldHaveSingleItem()
            .Known.ShouldBeFalse();
        (await exchange.ImportAsync(editor, "quy-dinh.json", file, null, null)).ShouldBe(1);
        commune
            .Get<ReferenceDataCache>()
            .Current.Rules.GetValue(Hold, new(2026, 2, 1))
            .Duration.Duration.Amount.ShouldBe(20);

        (
            await commune
                .Get<OverrideCommands>()
                .EnterAsync(
                    editor,
                    "rule",
                    Hold,
                    "",
                    new("2026-03-01", null, false, true, null, null, null, "Theo bản kèm hệ thống", null)
                )
        ).Refusal.ShouldBeNull();
        var rules = commune.Get<ReferenceDataCache>().Current.Rules;
        rules.GetValue(Hold, new(2026, 2, 28)).Duration.Duration.Amount.ShouldBe(20);
        rules.GetValue(Hold, new(2026, 3, 1)).Duration.Duration.Amount.ShouldBe(30);
    }

    private protected static JsonElement With(JsonElement form, string field, JsonNode value)
    {
        var changed = JsonObject.Create(form)!;
        changed[field] = value;
        return JsonSerializer.SerializeToElement(changed);
    }
}

public sealed class SqliteOwnRuleHostTests : OwnRuleHostTests
{
    private protected override Task<TimersHost> StartAsync() => TimersHost.StartAsync();

    [Fact]
    public async Task A_case_that_failed_to_follow_a_new_rule_is_recounted_by_the_next_run()
    {
        var steps = new FailingSteps();
        await using var host = await TimersHost.StartAsync(watch: steps);
        var @case = await host.OpenCeremonyAsync(ReceivedOn);
        var request = Changed(host, Hold, "amount", 20, "2026-01-05");
        steps.IsOn = true;
        await host.Get<OverrideCommands>().EnterAsync(As(host, Roles.Administrator), "rule", Hold, "", request);
        await Record.ExceptionAsync(() => host.Get<Recounts>().RunAsync());
        (await DueAsync(host, @case)).ShouldBe(Due);

        steps.IsOn = false;
        await host.Get<Recounts>().RunAsync();

        (await DueAsync(host, @case)).ShouldBe(Earlier);
    }
}

[Trait("needs", "postgres")]
public sealed class PostgresOwnRuleHostTests(PostgresServer server) : OwnRuleHostTests
{
    private protected override async Task<TimersHost> StartAsync() =>
        await TimersHost.StartAsync(postgres: await server.NewDatabaseAsync());

    [Fact]
    public async Task Another_host_sees_an_override_and_its_author()
    {
        var database = await server.NewDatabaseAsync();
        await using var host = await TimersHost.StartAsync(postgres: database);
        await using var other = await TimersHost.StartAsync(postgres: database, join: true);
        var editor = As(host, Roles.Administrator);
        var request = Changed(host, "vote.cell.admit", "part", 3, "2026-02-01");
        request = request with { Typed = With(request.Typed!.Value, "whole", 4) };
        var commands = host.Get<OverrideCommands>();
        await host.Get<AccessRequestStore>()
            .ApprovedAsync(editor, async by =>
                (await commands.EnterAsync(by, "rule", "vote.cell.admit", "", request)).Refusal
            );

        var rules = (await other.Get<ReferenceDataCache>().RefreshAsync()).Rules;
        rules.GetValue("vote.cell.admit", new(2026, 1, 31)).Threshold.Threshold.Vi.ShouldBe("ít nhất 2/3");
        rules.GetValue("vote.cell.admit", new(2026, 2, 1)).Threshold.Threshold.Vi.ShouldBe("ít nhất 3/4");
        var rule = (
            await other.Get<OverrideQueries>().FindAsync(editor, "rule", "vote.cell.admit", Language.Vietnamese)
        )!;
        // it ends where the shipped value of 06-HD/TW, 3.6b is carried forward
        var overridden = rule.Stretches.Single(stretch => stretch.Entry is not null);
        overridden.Entry!.By.ShouldBe(editor.Name);
        overridden.Basis.ShouldBe("Quy định, Ban Chấp hành Trung ương: điểm 5, 300-QĐ/TW, 2-1-2026");
    }
}
