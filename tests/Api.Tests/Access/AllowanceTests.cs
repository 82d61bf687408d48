using System.Net;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Tests.Endpoints;

namespace Procedures.Api.Tests.Access;

/// <summary>One person does not take the machine from the others.</summary>
[Collection<WithShippedProcedures>]
public sealed class AllowanceTests(AHost host)
{
    private const string Address = "/api/files?name=quet.pdf";

    [Fact]
    public async Task Whoever_asks_for_much_at_once_waits_for_himself_and_nobody_waits_for_him()
    {
        var busy = await host.AsAsync(host.Secretary);
        var other = await host.AsAsync(host.UserWith("administrator"));
        Scan[] scans = [.. Enumerable.Range(0, RequestLimiter.MaxConcurrent).Select(_ => new Scan(300_000))];
        var sendings = scans.Select(scan => busy.PostAsync(Address, scan)).ToArray();
        await Task.WhenAll(scans.Select(scan => scan.Begun));

        var further = busy.GetAsync("/api/me");
        (await other.GetAsync("/api/me")).StatusCode.ShouldBe(HttpStatusCode.OK);
        further.IsCompleted.ShouldBeFalse();

        foreach (var scan in scans)
            scan.Finish();
        (await further).StatusCode.ShouldBe(HttpStatusCode.OK);
        foreach (var sending in sendings)
            (await sending).StatusCode.ShouldBe(HttpStatusCode.Created);
    }

    [Fact]
    public async Task Whoever_has_sent_very_many_files_is_told_how_many_he_may_and_the_others_go_on()
    {
        var name = host.UserWith("clerk");
        var person = (await host.Factory.Services.GetRequiredService<AccountStore>().FindAsync(name))
            .ShouldNotBeNull()
            .Person;
        host.Factory.Services.GetRequiredService<UploadAllowances>()
            .TryTake(person, (UploadAllowances.Megabytes * 1024 - 400) * 1024)
            .ShouldBeTrue();

        var client = await host.AsAsync(name);
        (await client.PostAsync(Address, Whole(300_000))).StatusCode.ShouldBe(HttpStatusCode.Created);
        (await client.PostAsync(Address, Whole(15_000_000)).ProblemAsync(429, "too-many-files"))
            .Text("detail")
            .ShouldContain("mỗi người gửi được 500 MB, sau đó thêm 10 MB mỗi phút");
        (await (await host.AsAsync(host.Secretary)).PostAsync(Address, Whole(300_000))).StatusCode.ShouldBe(
            HttpStatusCode.Created
        );

        static Scan Whole(int size)
        {
            var scan = new Scan(size);
            scan.Finish();
            return scan;
        }
    }

    /// <summary>A file whose last part comes when it is told.</summary>
    private sealed class Scan(int size) : HttpContent
    {
        private readonly TaskCompletionSource begun = new(TaskCreationOptions.RunContinuationsAsynchronously),
            finished = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>The host has read of it.</summary>
        public Task Begun => begun.Task;

        public void Finish() => finished.SetResult();

        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
        {
            var scanned = new byte[size];
            "%PDF-1.7"u8.CopyTo(scanned);
            await stream.WriteAsync(scanned);
            await stream.FlushAsync();
            begun.SetResult();
            await finished.Task;
        }

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}
