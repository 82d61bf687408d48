using Procedures.Benchmarks;
using Procedures.Benchmarks.Everything;
using Procedures.Benchmarks.Hour;
using Procedures.Benchmarks.Importing;
using Procedures.Benchmarks.Running;
using Procedures.Benchmarks.Steps;

try
{
    if (args is ["lines", var file])
    {
        ListBenchmark.Print(file);
        return Environment.ExitCode;
    }
    var options = Options.Parse(args);
    if (options.ProgramFolder is { } program)
        PublishedProgram.Use(program);
    Console.WriteLine($"{Machine.Describe()}; every commit durable");
    if (options.Measure is "lists" or "all")
        ListBenchmark.Run(options.Cases ?? 147_994);
    if (options.Measure is "lists")
        return 0;
    foreach (var databases in options.Databases())
    {
        await using (databases)
        {
            if (options.Measure is "parts")
                await PartsBenchmark.RunAsync(databases, TimeSpan.FromSeconds(options.Seconds));
            var lap = TimeSpan.FromSeconds(options.Seconds);
            if (options.Measure is "hour" or "all")
                await HourBenchmark.RunAsync(databases, options);
            if (options.Measure is "tenfold" && databases is PostgresDatabases)
                await TenfoldBenchmark.RunAsync(databases, options);
            if (options.Measure is "search")
                await SearchBenchmark.RunAsync(databases, options);
            if (options.Measure is "verify" or "all")
                await VerifyBenchmark.RunAsync(databases, options.Cases ?? 20_000);
            if (options.Measure is "seed" or "open" or "all")
                await OpeningBenchmark.RunAsync(databases, open: options.Measure is not "seed");
            if (options.Measure is "campaign" or "all")
                await CampaignBenchmark.RunAsync(databases);
            if (options.Measure is "requests" or "all")
                await RequestBenchmark.RunAsync(databases);
            if (options.Measure is "rating" or "all")
                await RatingBenchmark.RunAsync(databases);
            if (options.Measure is "import" or "all")
                await ImportBenchmark.RunAsync(databases);
            if (options.Measure is "everything" or "all" && !await EverythingBenchmark.RunAsync(databases, options))
                Environment.ExitCode = 1;
            if (options.Measure is "uploads" or "all" && !await UploadsBenchmark.RunAsync(databases))
                Environment.ExitCode = 1;
            if (options.Measure is "reports" or "all" && !await ReportsBenchmark.RunAsync(databases, options))
                Environment.ExitCode = 1;
            if (options.Measure is "rehearsal" or "all")
                await RehearsalBenchmark.RunAsync(databases);
            if (options.Measure is "checks" or "all")
                ChecksBenchmark.Run();
            if (options.Measure is "sheets" or "all")
                await SheetsBenchmark.RunAsync(databases, options.Cases ?? 2_000);
            if (options.Measure is "deadlines" or "all")
                await DeadlinesBenchmark.RunAsync(databases, options.Cases ?? 100_000);
            if (options.Measure is "morning" or "all")
                await MorningBenchmark.RunAsync(databases);
            if (options.Measure is "mail" or "all")
                await MailBenchmark.RunAsync(databases, options.Cases ?? 3_000, lap);
            if (options.Measure is "routing" or "all")
                await RoutingBenchmark.RunAsync(databases, options.Cases ?? 147_994);
            if (options.Measure is "size" or "all")
                await SizeBenchmark.RunAsync(databases, options.Cases ?? 5_000);
            if (options.Measure is "steps" or "all")
                foreach (var cases in options.Cases is { } count ? new[] { count } : [1_000, 100_000])
                    await StepsBenchmark.RunAsync(databases, cases, lap);
        }
    }
    return Environment.ExitCode;
}
catch (FormatException)
{
    Console.Error.WriteLine($"usage: {Options.Usage}");
    return 2;
}
