using System.Net;
using System.Net.Sockets;

namespace Procedures.Tests;

/// <summary>Paths in the repository, and free ports.</summary>
public static class Repository
{
    private const int FirstPort = 20_000,
        PortsPerBlock = 1_000,
        Blocks = 12;

    /// <summary>Test programs run side by side. Each takes a block of ports, and listens on its first one to keep the others away.</summary>
    private static readonly Lazy<TcpListener> OwnBlock = new(() =>
        Enumerable
            .Range(0, Blocks)
            .Select(block => TryListen(FirstPort + block * PortsPerBlock))
            .OfType<TcpListener>()
            .First()
    );

    private static int portsTaken;

    public static string Root { get; } = FindRoot();
    public static string Workflows => Path.Combine(Root, "workflows");
    public static string Peers => Path.Combine(Root, "tests", "peers");

    /// <summary>Debug or Release, whichever the tests were built as.</summary>
    public static string Configuration { get; } = new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;

    /// <summary>
    /// Returns a port that no other test gets. It is below the system's ephemeral range, because a host may take a
    /// minute to listen, and another program must not get the port meanwhile.
    /// </summary>
    public static int FreePort()
    {
        var first = ((IPEndPoint)OwnBlock.Value.LocalEndpoint).Port;
        while (true)
        {
            var port = first + Interlocked.Increment(ref portsTaken) % PortsPerBlock;
            using var listener = TryListen(port);
            if (listener is not null)
                return port;
        }
    }

    /// <summary>Returns null if another program has the port.</summary>
    private static TcpListener? TryListen(int port)
    {
        var listener = new TcpListener(IPAddress.Loopback, port);
        try
        {
            listener.Start();
            return listener;
        }
        catch (SocketException exception) when (exception.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            listener.Dispose();
            return null;
        }
    }

    private static string FindRoot()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
            if (File.Exists(Path.Combine(folder.FullName, "Procedures.sln")))
                return folder.FullName;
        throw new InvalidOperationException("The tests run inside the repository.");
    }

    /// <summary>The files of a folder of the repository and of all below it, without what builds and packages put there.</summary>
    public static IEnumerable<string> SourceFiles(string folder, string pattern)
    {
        string[] generated = ["bin", "obj", "node_modules", "designer-app", "portal-app"];
        var path = Path.Combine(Root, folder);
        var below = Directory.EnumerateDirectories(path).Where(child => !generated.Contains(Path.GetFileName(child)));
        return Directory.EnumerateFiles(path, pattern).Concat(below.SelectMany(child => SourceFiles(child, pattern)));
    }
}
