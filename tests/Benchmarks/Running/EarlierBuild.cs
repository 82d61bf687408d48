using System.Text;
using Procedures.Api.Storage.Database;

namespace Procedures.Benchmarks.Running;

/// <summary>Lets an earlier build run on today's data. This works while the later migrations have only added something.</summary>
internal static class EarlierBuild
{
    private static readonly Statement ReadMigrations = new("""select "MigrationId" from "__EFMigrationsHistory" """);
    private static readonly Statement Forget = new(
        """delete from "__EFMigrationsHistory" where "MigrationId" = $1:text"""
    );

    /// <param name="copy">today's build cannot open it afterwards</param>
    public static async Task HideLaterMigrationsAsync(Database copy, string folder)
    {
        var storage = await File.ReadAllBytesAsync(Path.Combine(folder, "Procedures.Api.Storage.dll"));
        await using var store = copy.Open();
        var applied = await store.ListAsync(ReadMigrations.With(), row => row.Text(0));
        var later = applied.Where(id => storage.AsSpan().IndexOf(Encoding.UTF8.GetBytes(id)) < 0);
        await store.WriteAsync([.. later.Select(id => Forget.With(id))]);
    }
}
