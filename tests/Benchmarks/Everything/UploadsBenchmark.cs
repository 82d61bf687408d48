using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using Procedures.Api.Host.Demo;
using Procedures.Benchmarks.Approval;
using Procedures.Benchmarks.Filling;
using Procedures.Benchmarks.Hour;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.Everything;

/// <summary>
/// Sends each kind of upload at its usual size, at ten times that size, and past its limit. The host has a heap of 1 GB.
/// </summary>
internal static class UploadsBenchmark
{
    private const double MaxGrowth = 12;
    private const int Megabyte = 1024 * 1024;
    private const string Officer = "tochuc.xa01",
        Administrator = "quantri";

    /// <param name="Prepare">makes the file of a size, and returns the call that sends it</param>
    private sealed record Upload(
        string Name,
        string UserName,
        int Usual,
        int TooLarge,
        Func<int, Func<HttpClient, Task>> Prepare
    )
    {
        /// <summary>The API has no route for it.</summary>
        public bool IsOnPage { get; init; }
    }

    /// <returns>whether each grew at most twelvefold, and was refused past its limit</returns>
    public static async Task<bool> RunAsync(Databases databases)
    {
        // the host inherits it
        Environment.SetEnvironmentVariable("DOTNET_GCHeapHardLimit", "40000000");
        var database = await new Installations(databases).SmallAsync();
        await using var program = await PublishedProgram.StartAsync(database, Installations.AtNoon);
        Environment.SetEnvironmentVariable("DOTNET_GCHeapHardLimit", null);
        using var officer = await program.ClientAsync(Officer);
        var cell = (await officer.ReadAsync($"/api/organisations/{DemoProvince.MainCell}")).Text("code");

        var table = new Table(
            $"Uploads, {databases.Name}",
            "upload",
            "usual size",
            "ms",
            "tenfold, ms",
            "growth of time",
            "growth of the host's peak memory",
            "too large",
            "refused after, ms"
        );
        var areAllRight = true;
        foreach (var upload in Uploads(cell))
        {
            using var client = await (
                upload.IsOnPage ? program.BrowserAsync(upload.UserName) : program.ClientAsync(upload.UserName)
            );
            // the first call compiles the code
            await MeasureAsync(program, client, upload.Prepare(upload.Usual));
            var usual = await MeasureAsync(program, client, upload.Prepare(upload.Usual));
            var tenfold = await MeasureAsync(program, client, upload.Prepare(10 * upload.Usual));
            var tooLarge = await MeasureAsync(program, client, upload.Prepare(upload.TooLarge));
            var (time, memory) = (tenfold.Ms / usual.Ms, (double)tenfold.Peak / usual.Peak);
            areAllRight &= (usual.Refusal, tenfold.Refusal) is (null, null) && Math.Max(time, memory) <= MaxGrowth;
            areAllRight &= tooLarge.Refusal is not null;
            table.Row(
                upload.Name,
                Table.Count(upload.Usual),
                Table.Ms(usual.Ms),
                (usual.Refusal ?? tenfold.Refusal) is { } refusal ? $"**{refusal}**" : Table.Ms(tenfold.Ms),
                $"{time:0.0}",
                $"{memory:0.0}",
                Table.Count(upload.TooLarge),
                tooLarge.Refusal is null ? "**accepted**" : Table.Ms(tooLarge.Ms)
            );
        }
        return areAllRight;
    }

    private static Upload[] Uploads(string cell)
    {
        var number = 0;
        return
        [
            new("a scan, in MB", Officer, 1, 21, size =>
                With(Samples.Scan(size * Megabyte + ++number), (api, file) =>
                    api.UploadAsync("/api/files?name=a.pdf", file)
                )
            ),
            new("members, in rows", Officer, 2_000, 800_000, rows =>
                With(Samples.Members(rows, cell, round: 0), (api, file) => api.PreviewMembersAsync(file))
            ),
            new("earlier ratings, in rows", Officer, 400, 20_000, rows =>
                With(Samples.Ratings(rows), PreviewRatingsAsync)
            )
            {
                IsOnPage = true,
            },
            new("a regulation, in pages", Administrator, 50, 5_000, pages => Regulation(pages, isNumbered: true)),
            new("the same without numbers", Administrator, 50, 5_000, pages => Regulation(pages, isNumbered: false)),
            new("a template, in letters", Administrator, 5_000, 4 * Megabyte, letters =>
                With(
                    new
                    {
                        name = "discipline-report.html",
                        text = string.Concat(Enumerable.Repeat("<p>Mẫu</p>", letters / 10)),
                    },
                    (api, file) => api.SubmitAsync("/api/rules/import/preview", file)
                )
            ),
            new("a workflow, in steps", Administrator, 50, 50_000, steps =>
                With(new { definition = Chain(steps) }, (api, draft) => api.SubmitAsync("/api/designer/checks", draft))
            ),
        ];

        Func<HttpClient, Task> Regulation(int pages, bool isNumbered) =>
            With(Samples.Regulation(pages, isNumbered), (api, file) => api.CompareRegulationAsync(file, ++number));

        static Func<HttpClient, Task> With<T>(T file, Func<HttpClient, T, Task> send) => api => send(api, file);
    }

    private static async Task PreviewRatingsAsync(HttpClient browser, byte[] file)
    {
        var address = new Uri("/members/import", UriKind.Relative);
        var fields = PageForm.With("kind", await browser.GetStringAsync(address));
        fields["kind"] = "rating-of-member";
        using var form = new MultipartFormDataContent { { new ByteArrayContent(file), "file", "xep-loai.csv" } };
        foreach (var (name, value) in fields)
            form.Add(new StringContent(value), name);
        using var response = await browser.PostAsync(address, form);
        if (
            (await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync()).Contains(
                "errors-title",
                StringComparison.Ordinal
            )
        )
            throw new HttpRequestException("The page refuses the ratings.");
    }

    /// <summary>The approval, with further copies of its examination in a row.</summary>
    private static JsonNode Chain(int steps)
    {
        var workflow = JsonNode.Parse(File.ReadAllText(ApprovalWork.File))!;
        var activities = workflow["root"]!["activities"]!.AsArray();
        var connections = workflow["root"]!["connections"]!.AsArray();
        var examination = activities.Single(step => (string?)step!["id"] == "examine")!;
        var toApproval = connections.Single(line => (string?)line!["source"]!["activity"] == "examine")!;
        for (var step = 1; step <= steps; step++)
        {
            var (copy, line) = (examination.DeepClone(), toApproval.DeepClone());
            (copy["id"], copy["name"]) = ($"examine-{step}", $"Examine{step}");
            line["target"]!["activity"] = $"examine-{step}";
            toApproval["source"]!["activity"] = $"examine-{step}";
            activities.Add(copy);
            connections.Add(line);
        }
        return workflow;
    }

    private static async Task<(double Ms, long Peak, string? Refusal)> MeasureAsync(
        PublishedProgram program,
        HttpClient client,
        Func<HttpClient, Task> send
    )
    {
        program.ResetPeak();
        var watch = Stopwatch.StartNew();
        try
        {
            await send(client);
            return (watch.Elapsed.TotalMilliseconds, program.Peak, null);
        }
        catch (HttpRequestException refusal) when (!(refusal.StatusCode >= HttpStatusCode.InternalServerError))
        {
            Console.Error.WriteLine(refusal.Message);
            return (watch.Elapsed.TotalMilliseconds, program.Peak, refusal.StatusCode?.ToString() ?? "refused");
        }
    }
}
