using System.Globalization;
using System.Text.Json;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Cases.WorkItems.Inbox;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Running;

namespace Procedures.Api.Tests.Meetings.Ratings;

/// <summary>A shared sheet as its page reads, counts and sends it. Inputs are called as on the page.</summary>
internal sealed class ASheet
{
    private readonly TimersHost host;
    private readonly Viewer viewer;
    private readonly SheetKey key;
    private readonly BulkCompletionView view;
    private Dictionary<string, string?[]> typed = [];

    private ASheet(TimersHost host, Viewer viewer, SheetKey key, BulkCompletionView view) =>
        (this.host, this.viewer, this.key, this.view) = (host, viewer, key, view);

    public IReadOnlyList<BulkCompletionRowView> Rows => view.Rows;
    private SheetForm Form => SheetForm.FromDraft(view, JsonSerializer.SerializeToElement(typed));

    public static async Task<ASheet> ReadAsync(TimersHost host, Viewer viewer, SheetKey key)
    {
        var sheet = new ASheet(
            host,
            viewer,
            key,
            await host.Get<BulkCompletionQueries>().ReadAsync(viewer, key, [], Language.Vietnamese)
        );
        foreach (var row in sheet.Rows.Where(row => row.IsOpen))
        {
            sheet.Type($"version.{row.Key}", row.Item!.Version);
            sheet.Type($"take.{row.Key}", "true");
        }
        return sheet;
    }

    public void Type(string input, object value) =>
        typed[input] = [string.Create(CultureInfo.InvariantCulture, $"{value}")];

    /// <summary>Types into the row of a case: "f.votes.good", "newDate".</summary>
    public void Type(CaseId @case, string input, object value) =>
        Type(
            input.StartsWith("f.", StringComparison.Ordinal)
                ? $"f.{KeyOf(@case)}.{input[2..]}"
                : $"{input}.{KeyOf(@case)}",
            value
        );

    /// <summary>Takes the tick out of these rows.</summary>
    public void LeaveOut(IEnumerable<CaseId> cases)
    {
        foreach (var @case in cases)
            typed.Remove($"take.{KeyOf(@case)}");
    }

    /// <summary>Types the meeting's date, attendance and officers, once for all rows.</summary>
    /// <param name="on">as it is typed: 22/11/2026</param>
    public void TypeMeeting(
        string on,
        int present,
        PersonId chair,
        PersonId minutesTaker,
        PersonId standIn,
        PersonId secondPerson,
        params PersonId[] tellers
    )
    {
        Type("f.meetingDate", on);
        foreach (var count in (string[])["present", "issued", "collected"])
            Type($"f.{count}", present);
        foreach (
            var (part, person) in new[]
            {
                ("chair", chair),
                ("minutesTaker", minutesTaker),
                ("standIn", standIn),
                ("secondPerson", secondPerson),
            }
        )
            Type($"f.{part}", person);
        Type("rows.tellers", tellers.Length);
        foreach (var (index, teller) in tellers.Index())
            Type($"f.tellers[{index}].member", teller);
    }

    public async Task<SheetQuota> QuotaAsync()
    {
        var form = Form;
        var filled = form.ApplyTypedValues();
        return (
            await host.Get<BulkCompletionQueries>()
                .QuotaAsync(viewer, filled, row => form.IsCompleted(filled.LineOf(row)), Language.Vietnamese)
        ).ShouldNotBeNull();
    }

    /// <summary>"Đưa xuống mức dưới": whoever is over the quota.</summary>
    public void MoveDown(SheetQuota quota) =>
        typed = Form.WithRowsMovedDown(quota, quota.Groups.SelectMany(group => group.Over))
            .ToDraft()
            .Deserialize<Dictionary<string, string?[]>>()!;

    /// <summary>The requests for these rows, or for all.</summary>
    public SheetRowRequest[] Requests(params CaseId[] only)
    {
        var form = Form;
        return
        [
            .. view.Lines.SelectMany(line =>
                line.Rows.Where(row => row.IsOpen && (only.Length == 0 || only.Contains(row.Key.Case)))
                    .Select(row => form.BuildRequest(line, row))
            ),
        ];
    }

    /// <summary>Sends these rows, or all, and returns the refusals.</summary>
    public async Task<IReadOnlyList<Refusal>> SendAsync(params CaseId[] only) =>
        [.. (await host.Get<SheetCommands>().WriteAsync(viewer, key, Requests(only))).OfType<Refusal>()];

    /// <summary>The second person opens the same sheet and confirms every waiting row.</summary>
    public async Task<IReadOnlyList<Refusal>> ConfirmAsync(Viewer second)
    {
        var sheet = await ReadAsync(host, second, key);
        foreach (var row in sheet.Rows)
            sheet.Type($"outcome.{row.Key}", "confirm");
        return await sheet.SendAsync();
    }

    private WorkItemKey KeyOf(CaseId @case) => view.Rows.Single(row => row.Key.Case == @case).Key;
}
