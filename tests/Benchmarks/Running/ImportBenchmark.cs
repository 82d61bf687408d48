using System.Diagnostics;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Benchmarks.Running;

/// <summary>The members of a whole province in one file: preview, confirming, the same file again, undoing; and what it takes of memory.</summary>
internal static class ImportBenchmark
{
    public static async Task RunAsync(Databases databases)
    {
        var table = new Table(
            $"A file with the whole province, {databases.Name} (idle before: {Table.Percent(await Machine.IdleAsync())})",
            "what",
            "lines",
            "seconds",
            "memory, MB more"
        );
        await using var host = await Host.StartAsync(await databases.NewAsync());
        await host.SeedAsync();
        var directory = host.ReferenceData.Directory;
        var officer = directory.PostAt(directory.Root, Roles.ProvincialOrganisationOfficer, host.Clock.Today).First();
        var viewer = Viewer.Create("officer", officer.Person, "officer", officer.Name, directory, host.Clock.Today);
        var path = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        try
        {
            await using (var to = File.Create(path))
                Write(to, directory);
            var before = PeakMegabytes();
            var commands = host.Get<ImportCommands>();
            var reader = host.Get<ImportReader>();
            var first = await ReadAsync("preview");
            await TimedAsync("confirmed", () => commands.ConfirmAsync(viewer, first));
            await ReadAsync("preview of the same file again");
            await TimedAsync("undone", () => commands.UndoAsync(viewer, first));

            async Task<int> ReadAsync(string what)
            {
                var number = 0;
                await TimedAsync(what, async () =>
                {
                    await using var file = File.OpenRead(path);
                    (number, _) = await commands.UploadAsync(viewer, ListKind.Members, file, "province.xlsx");
                    await reader.RunAsync(default);
                });
                return number;
            }

            async Task TimedAsync(string what, Func<Task> act)
            {
                var started = Stopwatch.GetTimestamp();
                await act();
                table.Row(
                    what,
                    Table.Count(Host.Province.MemberCount),
                    $"{Stopwatch.GetElapsedTime(started).TotalSeconds:0.0}",
                    Table.Count(PeakMegabytes() - before)
                );
            }
        }
        finally
        {
            File.Delete(path);
        }
    }

    /// <summary>The peak working set of this process.</summary>
    private static int PeakMegabytes()
    {
        using var process = Process.GetCurrentProcess();
        return (int)(process.PeakWorkingSet64 >> 20);
    }

    /// <summary>People who are not in the register yet, in its own cells.</summary>
    private static void Write(Stream to, OrganisationDirectory directory)
    {
        using var writer = new SheetWriter(to, "Đảng viên", SampleFiles.Members);
        var number = 0;
        foreach (var row in Host.Province.Members())
        {
            var member = row.Record;
            var id = ++number;
            writer.WriteRow(
                directory.Get(member.Cell).Code,
                directory.NameOf(member.Cell),
                $"{member.Name} B",
                member.Born,
                member.Sex == "male" ? "Nam" : "Nữ",
                Ethnicities.NameOf(member.Ethnicity),
                default,
                $"{id:00000000}",
                $"{id:000000}-B",
                member.DecisionDate,
                member.Joined,
                member.OfficialDate,
                member.State == MemberStates.Official ? "Chính thức" : "Dự bị"
            );
        }
    }
}
