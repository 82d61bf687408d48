using System.Text.Json;
using System.Text.RegularExpressions;
using Npgsql;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Failover;

/// <summary>The files of the manual's page on failover. Only their addresses and folders are changed.</summary>
internal sealed partial class Recipe(Network network, string folder)
{
    private const string BalancerAddress = "127.0.0.1:8080";

    private static readonly string[] Names = ["one", "two", "three"];

    private static readonly string Page = ReadPage("failover.md");

    public static string CreateUser => Block("sql");

    /// <summary>What is added to the units of etcd and Patroni.</summary>
    public static string UnitOverride => Block("systemd");

    /// <summary>The etcd of the first machine, as the only member of its cluster.</summary>
    public static string EtcdAlone =>
        OtherMembers()
            .Replace(Block("ini"), "")
            .Replace("OWN_NAME", Names[0], StringComparison.Ordinal)
            .Replace("OWN_ADDRESS", "10.0.0.1", StringComparison.Ordinal);

    /// <summary>The lines for a proxy, which the recipe takes from another page.</summary>
    public string NginxLines
    {
        get
        {
            Page.ShouldContain($"`proxy_pass http://{BalancerAddress};`");
            var lines = Blocks(ReadPage("installation.md"), "nginx").Single();
            return OnMachine(3, lines.Replace("localhost:5080", BalancerAddress, StringComparison.Ordinal));
        }
    }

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
        WithAddresses(OnMachine(host.Machine, Blocks(Page, "haproxy")[0]), called => network.AddressFor(host, called));

    /// <summary>The HAProxy of the third machine, which chooses a host.</summary>
    public string Balancer(Uri[] hosts) =>
        OnMachine(3, Blocks(Page, "haproxy")[1])
            .Replace("10.0.0.1:5080", hosts[0].Authority, StringComparison.Ordinal)
            .Replace("10.0.0.2:5080", hosts[1].Authority, StringComparison.Ordinal);

    /// <summary>The connection string of a host, through its HAProxy.</summary>
    public string Database(ClusterNode host) => OnMachine(host.Machine, ConnectionString);

    /// <summary>A connection string that bypasses HAProxy and the relays.</summary>
    public string Database() =>
        new NpgsqlConnectionStringBuilder(ConnectionString)
        {
            Host = $"{network.AddressOf(1)},{network.AddressOf(2)}",
        }.ConnectionString;

    /// <summary>The folder that stands for the disk of a machine.</summary>
    public string DiskOf(int machine) => Path.Combine(folder, Names[machine - 1]);

    private static string ConnectionString =>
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

    private string OnMachine(int machine, string text) =>
        text.Replace("127.0.0.1:", $"{network.AddressOf(machine)}:", StringComparison.Ordinal);

    private static string ReadPage(string name) =>
        File.ReadAllText(Path.Combine(Repository.Root, "docs", "reference", "server", name));

    private static string Block(string language) => Blocks(Page, language).Single();

    private static string[] Blocks(string page, string language) =>
        [
            .. Regex
                .Matches(page, $"```{language}\n(.*?)```", RegexOptions.Singleline)
                .Select(block => block.Groups[1].Value),
        ];

    private static string WithAddresses(string text, Func<int, string> addressOf) =>
        Address().Replace(text, address => addressOf(address.Value[^1] - '0'));

    [GeneratedRegex(@"10\.0\.0\.[123]")]
    private static partial Regex Address();

    [GeneratedRegex(",two=.*")]
    private static partial Regex OtherMembers();

    [GeneratedRegex("/var/(lib|run)/postgresql")]
    private static partial Regex PostgresFolder();
}
