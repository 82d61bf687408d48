using Procedures.Benchmarks.Filling;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.Everything;

/// <summary>A build of the program with its data, and the times of the acts and commands that were run on it.</summary>
/// <param name="Folder">of the build</param>
internal sealed record Side(string Name, string Folder, Database Database)
{
    public OrderedDictionary<(string Name, string UserName), Times> Times { get; } = [];

    public Task<T> TimeAsync<T>(string name, string userName, Func<Task<T>> call)
    {
        Times.TryAdd((name, userName), new());
        return Times[(name, userName)].AddAsync(call);
    }

    public Task<PublishedProgram> StartAsync() => PublishedProgram.StartAsync(Database, Installations.AtNoon, Folder);

    /// <summary>Lets the build upgrade the data and fill its indexes, so that no measurement includes this work.</summary>
    public async Task SettleAsync()
    {
        await using var program = await StartAsync();
        await program.IdleAsync();
    }
}

/// <summary>
/// The two sides that are compared: the small demo and a province, or else an earlier build and this one on the same
/// province. They are asked in turn, so that other work on the machine slows both alike.
/// </summary>
internal sealed record Sides(Side Baseline, Side Measured)
{
    public Side[] Both => [Baseline, Measured];

    public IEnumerable<Timing> Timings =>
        from measured in Measured.Times
        where Baseline.Times.ContainsKey(measured.Key)
        select new Timing(measured.Key.Name, measured.Key.UserName, Baseline.Times[measured.Key], measured.Value);

    public static async Task<Sides> PrepareAsync(Databases databases, string? earlierFolder)
    {
        var installations = new Installations(databases);
        var folder = PublishedProgram.Folder;
        if (earlierFolder is null)
            return new(
                new("small demo", folder, await installations.SmallAsync()),
                new("province", folder, await installations.ProvinceAsync())
            );

        // an earlier build cannot open today's data, so it makes the data, and this build upgrades a copy
        var full = await databases.PreparedAsync("earlier", async () =>
        {
            var database = await databases.NewAsync();
            var wholeProvince = new Dictionary<string, string?> { ["Demo:LivedIn"] = "true", ["Demo:Full"] = "true" };
            await using var demo = await PublishedProgram.StartAsync(database, wholeProvince, earlierFolder);
            await demo.IdleAsync();
            return database;
        });
        var upgraded = await databases.PreparedAsync("upgraded", async () =>
        {
            var side = new Side("upgraded", folder, await databases.CopyAsync(full));
            await side.SettleAsync();
            return side.Database;
        });
        return new(
            new("earlier build", earlierFolder, await databases.CopyAsync(full)),
            new("this build", folder, await databases.CopyAsync(upgraded))
        );
    }
}
