using System.Text.Json;
using System.Text.RegularExpressions;
using Npgsql;
using Procedures.Tests;

namespace Procedures.Api.Tests.Failover;

/// <summary>The files of the manual's page on failover. Only their addresses and folders are changed.</summary>
internal sealed partial class Recipe(Network network, string folder)
{
    private static readonly string[] Names = ["one", "two", "three"];

    private readonly string page = File.ReadAllText(Path.Combine(Repository.Root, "docs", "operators", "failover.md"));

    public string CreateUser => Block("sql");

    public Dictionary<string, string?> Etcd(int machine) =>
        WithAddresses(FileOf("ini", machine), network.AddressOf)
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split('=', 2))
            .ToDictionary(setting => setting[0], string? (setting) => setting[1]);

    public string Patroni(int machine)
    {
        var lines = FileOf("yaml", machine).Replace("10.0.0.0/24", "127.0.0.0/8", StringComparison.Ordinal).Split('\n');
        return string.Join('\n', lines.Select(line => WithAddresses(line, AddressesIn(line))));

        Func<int, string> AddressesIn(string line)
        {
            if (line.Contains("listen:", StringComparison.Ordinal))
                return network.AddressOf;
            // only the other server calls this one by the address that it publishes
            var isPublished = line.Contains("connect_address:", StringComparison.Ordinal);
            var caller = isPublished ? ClusterNode.Server(machine).Other : ClusterNode.Server(machine);
            return called => network.AddressFor(caller, called);
        }
    }

    /// <summary>The HAProxy of a host. It calls the servers over that host's lines.</summary>
    public string Haproxy(ClusterNode host) =>
        WithAddresses(OnMachineOf(host, Block("haproxy")), called => network.AddressFor(host, called));

    /// <summary>The connection string of a host, through its HAProxy.</summary>
    public string Database(ClusterNode host) => OnMachineOf(host, ConnectionString);

    /// <summary>A connection string that bypasses HAProxy and the relays.</summary>
    public string Database() =>
        new NpgsqlConnectionStringBuilder(ConnectionString)
        {
            Host = $"{network.AddressOf(1)},{network.AddressOf(2)}",
        }.ConnectionString;

    /// <summary>The folder that stands for the disk of a machine.</summary>
    public string DiskOf(int machine) => Path.Combine(folder, Names[machine - 1]);

    private string ConnectionString =>
        JsonElement.Parse(Block("json")).GetProperty("Database").GetProperty("Postgres").GetString()!;

    private string FileOf(string language, int machine)
    {
        var text = Block(language)
            .Replace("OWN_NAME", Names[machine - 1], StringComparison.Ordinal)
            .Replace("OWN_ADDRESS", $"10.0.0.{machine}", StringComparison.Ordinal)
            .Replace("/var/lib/etcd/", $"{DiskOf(machine)}/etcd-", StringComparison.Ordinal)
            .Replace("/usr/lib/postgresql/15/bin", PostgresServer.Programs(), StringComparison.Ordinal);
        return PostgresFolder().Replace(text, DiskOf(machine));
    }

    private string OnMachineOf(ClusterNode host, string text) =>
        text.Replace("127.0.0.1:", $"{network.AddressOf(host.Machine)}:", StringComparison.Ordinal);

    private string Block(string language) =>
        Regex.Matches(page, $"```{language}\n(.*?)```", RegexOptions.Singleline).Single().Groups[1].Value;

    private static string WithAddresses(string text, Func<int, string> addressOf) =>
        Address().Replace(text, address => addressOf(address.Value[^1] - '0'));

    [GeneratedRegex(@"10\.0\.0\.[123]")]
    private static partial Regex Address();

    [GeneratedRegex("/var/(lib|run)/postgresql")]
    private static partial Regex PostgresFolder();
}
