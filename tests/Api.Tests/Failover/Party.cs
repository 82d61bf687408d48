namespace Procedures.Api.Tests.Failover;

/// <summary>The host or the database server of the first or the second machine.</summary>
internal sealed record Party(bool IsHost, int Machine)
{
    public static IEnumerable<Party> Hosts => [Host(1), Host(2)];
    public static IEnumerable<Party> Servers => [Server(1), Server(2)];

    /// <summary>Its counterpart on the other machine.</summary>
    public Party Other => this with { Machine = 3 - Machine };

    public static Party Host(int machine) => new(IsHost: true, machine);

    public static Party Server(int machine) => new(IsHost: false, machine);

    public override string ToString() => $"{(IsHost ? "host" : "server")} {Machine}";
}
