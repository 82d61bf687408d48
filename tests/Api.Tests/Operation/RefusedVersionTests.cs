using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Procedures.Api.Tests.Operation.Failover;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>Versions of other software that are known to do harm are refused.</summary>
public sealed class RefusedVersionTests : IDisposable
{
    private const string Package = "Microsoft.CodeAnalysis.BannedApiAnalyzers";

    private readonly TemporaryFolder folder = TemporaryFolder.OnDisk();

    public void Dispose() => folder.Dispose();

    [Theory, InlineData("3.4.23", true), InlineData("3.5.21", true), InlineData("3.6.4", false)]
    public async Task The_failover_recipe_starts_only_with_an_etcd_that_Patroni_can_use(string version, bool starts)
    {
        var check = Regex.Match(Recipe.UnitOverride, "ExecStartPre=(.*)").Groups[1].Value;
        await File.WriteAllTextAsync(folder.File("etcd"), $"#!/bin/sh\necho 'etcd Version: {version}'\n");

        var said = await Bash.RunAsync($"chmod +x etcd; if PATH=$PWD:$PATH {check}; then echo starts; fi", folder.Path);

        said.Trim().ShouldBe(starts ? "starts" : "This setup needs etcd 3.4 or 3.5.");
    }

    /// <param name="severity">as NuGet numbers it; null for a feed that does not answer</param>
    [Theory, Trait("group", "server")]
    [InlineData(3, "error NU1904"), InlineData(2, "error NU1903")]
    [InlineData(1, "warning NU1902.*restored"), InlineData(null, "warning NU1900.*restored")]
    public async Task A_high_or_critical_advisory_fails_the_build(int? severity, string expected)
    {
        var address = $"http://127.0.0.1:{Repository.FreePort()}";
        await using var feed = AdvisoryFeed(address, severity);
        if (severity is not null)
            await feed.StartAsync();
        foreach (var name in (string[])["Directory.Build.props", "Directory.Packages.props"])
            File.Copy(Path.Combine(Repository.Root, name), folder.File(name));
        await File.WriteAllTextAsync(folder.File("any.csproj"), """<Project Sdk="Microsoft.NET.Sdk" />""");
        await File.WriteAllTextAsync(
            folder.File("nuget.config"),
            $"""<configuration><auditSources><clear /><add key="advisories" value="{address}/index.json" allowInsecureConnections="true" /></auditSources></configuration>"""
        );

        var said = await Bash.RunAsync(
            "if dotnet restore --no-http-cache -nodeReuse:false -p:SkipChecks=true 2>&1; then echo restored; fi",
            folder.Path
        );

        said.ShouldMatch($"(?s){expected}");
    }

    private static WebApplication AdvisoryFeed(string address, int? severity)
    {
        var answers = new Dictionary<string, string>
        {
            ["index.json"] =
                $$"""{ "version": "3.0.0", "resources": [{ "@id": "{{address}}/files", "@type": "VulnerabilityInfo/6.7.0" }] }""",
            ["files"] = $$"""[{ "@name": "base", "@id": "{{address}}/base", "@updated": "2026-01-01T00:00:00Z" }]""",
            ["base"] =
                $$"""{ "{{Package}}": [{ "severity": {{severity}}, "url": "{{address}}/advisory", "versions": "(, 999.0.0)" }] }""",
        };
        var feed = WebApplication.CreateSlimBuilder(["--urls", address, "--Logging:LogLevel:Default=None"]).Build();
        feed.MapGet("/{name}", (string name) => Results.Text(answers[name], "application/json"));
        return feed;
    }
}
