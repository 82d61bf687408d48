using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Benchmarks.Importing;

/// <summary>Measures the time and the memory growth of writing and reading a province's list of members.</summary>
internal static class ListBenchmark
{
    private const int Communes = 139,
        CellsOfEach = 25;
    private static readonly DateOnly Today = new(2026, 12, 17);

    public static void Run(int members)
    {
        var path = Path.Combine(Path.GetTempPath(), $"{Guid.CreateVersion7()}.xlsx");
        try
        {
            Console.WriteLine($"a list of {members:N0} members");
            Measure("written", () =>
            {
                WriteList(path, members);
                return new FileInfo(path).Length / 1_000_000 + " MB";
            });
            var context = new ReadContext(
                Province(),
                Today,
                new OrganisationId(1),
                ImmutableDictionary<string, string>.Empty
            );
            IListFile? file = null;
            Measure("opened", () =>
                (file = ListFiles.Open(path, "", ListKind.Members, context)).Head.Refusal?.Code
                ?? $"{file.Head.Notes.Length} notes"
            );
            Measure("rows parsed", () =>
                file!.Members().Count(line => line.Faults.IsEmpty).ToString("N0", CultureInfo.InvariantCulture)
            );
        }
        finally
        {
            File.Delete(path);
        }
    }

    /// <summary>Prints what is read from a file, to show how it was interpreted.</summary>
    public static void Print(string path)
    {
        var context = new ReadContext(
            Province(),
            Today,
            new OrganisationId(1),
            ImmutableDictionary<string, string>.Empty
        );
        var members = ListFiles.Open(path, "file", ListKind.Members, context);
        var list =
            members.Head.Refusal?.Code == "other-list"
                ? ListFiles.Open(path, "file", ListKind.Organisations, context)
                : members;
        Console.WriteLine(
            $"{list.Head.Kind} {list.Head.Refusal?.Code} {list.Head.AsOf} [{string.Join(", ", list.Head.Notes.Select(note => note.Id).Concat(list.Head.Questions.Select(question => question.Id)))}]"
        );
        foreach (var line in list.Members())
            Console.WriteLine(
                string.Join(
                    " | ",
                    line.Name,
                    line.BirthDate,
                    line.Sex,
                    line.Ethnicity,
                    line.CellWords,
                    line.JoinDate,
                    line.OfficialDate,
                    line.DecisionDate,
                    line.State,
                    line.PersonalId,
                    line.CardNumber,
                    line.MemberNumber,
                    line.PostWords,
                    line.Email,
                    string.Join(';', line.Details.OrderBy(detail => detail.Key, StringComparer.Ordinal)),
                    line.Skipped,
                    string.Join(',', line.Faults.Select(fault => fault.Code).Where(code => code != "unknown-cell"))
                )
            );
        foreach (var line in list.Organisations())
            Console.WriteLine(
                string.Join(
                    " | ",
                    line.Code,
                    line.Name,
                    line.NameEn,
                    line.Type,
                    line.Parent,
                    line.Area,
                    string.Join(',', line.Flags ?? []),
                    line.Founded,
                    line.Members,
                    line.Skipped,
                    string.Join(',', line.Faults.Select(fault => fault.Code))
                )
            );
        if (list.Head.Refusal is { Code: not "other-list" })
            Environment.ExitCode = 1;
    }

    private static void Measure(string what, Func<string> act)
    {
        GC.Collect();
        using var process = Process.GetCurrentProcess();
        var before = process.WorkingSet64;
        var peak = 0L;
        var ended = false;
        var memorySampler = new Thread(() =>
        {
            while (!Volatile.Read(ref ended))
            {
                peak = Math.Max(peak, Environment.WorkingSet);
                Thread.Sleep(20);
            }
        });
        memorySampler.Start();
        var stopwatch = Stopwatch.StartNew();
        var result = act();
        stopwatch.Stop();
        Volatile.Write(ref ended, true);
        memorySampler.Join();
        Console.WriteLine(
            $"  {what, -16}{stopwatch.Elapsed.TotalSeconds, 6:0.0} s  +{Math.Max(0, peak - before) / 1_000_000, 4} MB  {result}"
        );
    }

    private static void WriteList(string path, int members)
    {
        using var to = File.Create(path);
        using var writer = new SheetWriter(to, "Đảng viên", SampleFiles.Members);
        for (var i = 0; i < members; i++)
        {
            var commune = i % Communes + 1;
            var cell = i / Communes % CellsOfEach + 1;
            var number = i.ToString("000000", CultureInfo.InvariantCulture);
            var born = new DateOnly(1950, 1, 1).AddDays(i % 18_000);
            var joined = born.AddYears(25);
            writer.WriteRow(
                $"99.{commune:000}.{cell:000}",
                $"Chi bộ thôn {cell}",
                $"Nguyễn Văn Mẫu {number}",
                born,
                "Nam",
                "Kinh",
                $"0990{born.Year % 100:00}{number}",
                $"99{number}",
                $"{number}-MAU",
                joined.AddDays(-20),
                joined,
                joined.AddYears(1),
                "Chính thức",
                default,
                $"dv{number}@example.invalid"
            );
        }
    }

    private static OrganisationDirectory Province()
    {
        var since = new DateOnly(2025, 7, 1);
        Organisation Of(int id, string code, string name, int? parent, string type) =>
            new(
                new OrganisationId(id),
                code,
                name,
                name,
                Dated.Since(parent is { } above ? new OrganisationId(above) : (OrganisationId?)null, since),
                Dated.Since(type, since),
                [],
                null,
                since
            );
        var all = new List<Organisation> { Of(1, "99", "Đảng bộ tỉnh Mẫu", null, OrganisationTypes.Province) };
        for (var commune = 1; commune <= Communes; commune++)
        {
            var id = all.Count + 1;
            all.Add(Of(id, $"99.{commune:000}", $"Đảng bộ xã Mẫu {commune}", 1, OrganisationTypes.GrassrootsCommittee));
            for (var cell = 1; cell <= CellsOfEach; cell++)
                all.Add(
                    Of(all.Count + 1, $"99.{commune:000}.{cell:000}", $"Chi bộ thôn {cell}", id, OrganisationTypes.Cell)
                );
        }
        return new OrganisationDirectory(1, all, [], [], []);
    }
}
