using System.IO.Pipelines;
using System.Net;
using AngleSharp.Html.Parser;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Operation;

public sealed class AHostWithOnePlace : AHost
{
    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["Load:AtOnce"] = "1" };
}

/// <summary>A host that has too much to do says so, loses nothing and recovers.</summary>
[Trait("group", "slow")]
public sealed class OverloadTests(AHostWithOnePlace host) : IClassFixture<AHostWithOnePlace>
{
    [Fact]
    public async Task A_program_is_told_when_to_try_again_while_health_still_answers()
    {
        var client = await host.AsAsync(host.Secretary);

        using var refused = await RefusedAsync(async () =>
        {
            (await client.GetAsync("/health/ready")).StatusCode.ShouldBe(HttpStatusCode.OK);
            return await client.GetAsync("/api/me");
        });

        await Task.FromResult(refused).ProblemAsync(503, "busy");
        (await client.GetAsync("/api/me")).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task A_refused_form_is_not_recorded_and_can_be_sent_again()
    {
        var item = "/work-items/" + ACase.FirstItem(await host.OpenAdmissionAsync());
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var form = await browser.GetAsync(item);
        var tries = 0;

        using var refused = await RefusedAsync(() =>
            browser.PostAsync(item, form, "step", ("act", "draft"), ("f.residence", $"Thôn Bình An {++tries}"))
        );

        var page = await refused.Content.ReadAsStringAsync();
        page.ShouldContain("Hệ thống đang bận");
        (await browser.GetAsync(item)).ShouldNotContain($"Thôn Bình An {tries}");
        var inputs = new HtmlParser().ParseDocument(page).QuerySelectorAll($"form[action='{item}'] input");
        using var again = new FormUrlEncodedContent(
            inputs.ToDictionary(input => input.GetAttribute("name")!, input => input.GetAttribute("value")!)
        );
        await browser.Client.PostAsync(item, again);
        (await browser.GetAsync(item)).ShouldContain($"Thôn Bình An {tries}");
    }

    [Fact]
    public async Task A_slow_upload_gives_up_its_place()
    {
        var clerk = await host.AsAsync(host.UserWith("clerk"));
        var file = new Pipe();
        var upload = UploadAsync(clerk, file);
        await file.Writer.WriteAsync("%PDF-1.7"u8.ToArray().Concat(new byte[300_000]).ToArray());

        await host.OpenAdmissionAsync();

        await file.Writer.CompleteAsync();
        (await upload).StatusCode.ShouldBe(HttpStatusCode.Created);
    }

    /// <summary>Asks behind a queue of uploads that do not end. A request can overtake them, so it is tried a few times.</summary>
    private async Task<HttpResponseMessage> RefusedAsync(Func<Task<HttpResponseMessage>> send)
    {
        var clerk = await host.AsAsync(host.UserWith("clerk"));
        for (var round = 0; round < 10; round++)
        {
            var files = new List<Pipe>();
            var uploads = new List<Task>();
            while (files.Count < RequestLimiter.MaxConcurrent)
            {
                files.Add(new Pipe());
                uploads.Add(UploadAsync(clerk, files[^1]));
                await Task.Delay(50);
            }
            var answer = await send();
            files.ForEach(file => file.Writer.Complete());
            await Task.WhenAll(uploads);
            if (answer.StatusCode != HttpStatusCode.ServiceUnavailable)
                continue;
            answer.Headers.RetryAfter!.Delta!.Value.TotalSeconds.ShouldBeInRange(2, 9);
            return answer;
        }
        throw new ShouldAssertException("The host never refused.");
    }

    private static Task<HttpResponseMessage> UploadAsync(HttpClient client, Pipe file) =>
        client.PostAsync("/api/files?name=quet.pdf", new StreamContent(file.Reader.AsStream()));
}
