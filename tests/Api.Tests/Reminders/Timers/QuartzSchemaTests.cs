using System.Security.Cryptography;
using System.Text;
using Quartz;

namespace Procedures.Api.Tests.Reminders.Timers;

/// <summary>Quartz creates the tables that are missing, but never changes one that an earlier release has created.</summary>
public sealed class QuartzSchemaTests
{
    private const string Script = "Quartz.Impl.AdoJobStore.Schema.create_postgres.sql";

    /// <summary>The statements of Quartz 4.11.0. A migration of format 27 drops the tables of earlier versions.</summary>
    private const string ReleasedStatements = "72923d7c63a55a549b8bcbc1cda197d778f635efb41571195ca030634956dacd";

    [Fact]
    public void Quartz_expects_the_tables_that_the_releases_have_created()
    {
        using var script = new StreamReader(typeof(IScheduler).Assembly.GetManifestResourceStream(Script)!);
        var lines = script
            .ReadToEnd()
            .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var statements = string.Join('\n', lines.Where(line => !line.StartsWith("--", StringComparison.Ordinal)));

        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(statements)));

        statements.ShouldContain("triggers", Case.Insensitive);
        hash.ShouldBe(
            ReleasedStatements,
            "Quartz's tables have changed. See docs/developers/decisions/timers-are-database-rows.md before you change this hash."
        );
    }
}
