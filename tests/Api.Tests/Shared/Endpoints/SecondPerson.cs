using System.Text.Json;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Running;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>The secretary of the demo province approves what an administrator has asked for.</summary>
internal static class SecondPerson
{
    public const string OfProvince = "bithu.tinh";

    /// <summary>The act must wait. Answers with the address of its request.</summary>
    public static async Task<string> ShouldAwaitApprovalAsync(this Task<HttpResponseMessage> act, AHost host)
    {
        await act.ProblemAsync(409, "awaits-approval");
        return await host.NewestRequestAsync();
    }

    public static async Task<string> NewestRequestAsync(this AHost host)
    {
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        var newest = (await administrator.GetAsync("/api/approvals").JsonAsync()).Items()[0];
        return $"/api/approvals/{newest.GetProperty("number")}";
    }

    /// <summary>The act must wait, and is then approved. Answers with the accounts that got a password.</summary>
    public static async Task<JsonElement[]> ApprovedAsync(this Task<HttpResponseMessage> act, AHost host) =>
        await host.ApproveAsync(await act.ShouldAwaitApprovalAsync(host));

    /// <summary>For setting a scene: the act is done, with a second person if it needs one.</summary>
    public static async Task DoneAsync(this Task<HttpResponseMessage> act, AHost host)
    {
        if (!(await act).IsSuccessStatusCode)
            await act.ApprovedAsync(host);
    }

    /// <summary>For tests without HTTP and accounts: the act must wait, and is then repeated with the approval of its request.</summary>
    public static async Task ApprovedAsync(
        this AccessRequestStore requests,
        Viewer by,
        Func<Viewer, Task<Refusal?>> act
    )
    {
        (await act(by)).ShouldNotBeNull().Code.ShouldBe("awaits-approval");
        var request = (await requests.RecentAsync(since: default)).MaxBy(request => request.Number)!;
        var approved = by with { Approval = new(request.Change, null, _ => Task.CompletedTask) };
        (await act(approved)).ShouldBeNull();
    }

    public static async Task<JsonElement[]> ApproveAsync(this AHost host, string request) =>
        (await (await host.AsAsync(OfProvince)).PostAsync($"{request}/approve", null).JsonAsync()).Items("accounts");
}
