using Procedures.Benchmarks.Filling;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.Hour;

/// <summary>Times an officer's searches and a leader's home page, with the data of one province and of ten in turn.</summary>
internal static class SearchBenchmark
{
    private const int Rounds = 15;
    private const int WarmUpRounds = 10;

    private static readonly (string What, string Words)[] Searches =
    [
        ("a whole name", "Ngô Thị Mỹ Lan"),
        ("a common part of names", "Huỳnh Thị"),
        ("a name that nobody has", "Lò Quyết Chiến"),
        ("an applicant", "người xin vào Đảng 025"),
        ("the meetings of a cell", "sinh hoạt thôn Tân Lập xã Nghĩa Lộc"),
        ("the meetings of namesake cells", "sinh hoạt thôn Tân Lập"),
        ("typed words", "lý lịch rõ ràng"),
    ];

    public static async Task RunAsync(Databases databases, Options options)
    {
        var installations = new Installations(databases);
        var province = await installations.QuarterAsync(provinces: 1);
        var tenfold = await installations.QuarterAsync(provinces: 10);
        if (options.EarlierProgramFolder is { } earlier)
        {
            Database[] copies = [await databases.CopyAsync(province), await databases.CopyAsync(tenfold)];
            foreach (var copy in copies)
                await EarlierBuild.HideLaterMigrationsAsync(copy, earlier);
            await CompareAsync($"{databases.Name}, the earlier build", copies[0], copies[1], earlier);
        }
        await CompareAsync($"{databases.Name}, this build", province, tenfold, folder: null);
    }

    private static async Task CompareAsync(string title, Database province, Database tenfold, string? folder)
    {
        await using var small = await PublishedProgram.StartAsync(province, folder: folder);
        await using var large = await PublishedProgram.StartAsync(tenfold, folder: folder);
        Side[] sides = [await Side.SignInAsync(small), await Side.SignInAsync(large)];
        Console.Error.WriteLine("The hosts are ready.");
        for (var round = -WarmUpRounds; round < Rounds; round++)
            foreach (var side in sides)
                await side.VisitAsync(round < 0 ? new Tally() : side.Times);

        var table = new Table($"Searches, {title}, median ms", "what", "province", "tenfold", "ratio");
        foreach (var (name, times) in sides[0].Times.ByName)
        {
            var atOne = times.Percentile(0.5);
            var atTen = sides[1].Times.ByName[name].Percentile(0.5);
            table.Row(name, Table.Ms(atOne), Table.Ms(atTen), $"{atTen / atOne:0.0}");
        }
    }

    private sealed record Side(Uri Host, string OfficerCookies, string LeaderCookies)
    {
        public Tally Times { get; } = new();

        public static async Task<Side> SignInAsync(PublishedProgram program)
        {
            var officer = new Tab(() => program.Url, new());
            var leader = new Tab(() => program.Url, new());
            await Visits.SignInAsync(officer, "chuyenvien.tinh");
            await Visits.SignInAsync(leader, "bithu.tinh");
            // the page reloads itself while the host is still reading the register
            while (
                (await leader.OpenAsync("first page", "/")).Contains("http-equiv=\"refresh\"", StringComparison.Ordinal)
            )
                await Task.Delay(500);
            return new(program.Url, officer.Cookies, leader.Cookies);
        }

        public async Task VisitAsync(Tally tally)
        {
            foreach (var (what, words) in Searches)
                await Visits.SearchAsync(
                    new Tab(() => Host, tally) { Cookies = OfficerCookies },
                    "province",
                    what,
                    words
                );
            await new Tab(() => Host, tally) { Cookies = LeaderCookies }.OpenAsync("first page", "/");
        }
    }
}
