namespace Procedures.Api.Application.Designing;

/// <summary>Adds what the editors need and a person who writes a file by hand may leave out: versions of steps, and ports.</summary>
public static class ElsaDefaults
{
    public static void Apply(JsonObject root)
    {
        root["version"] ??= 1;
        foreach (var activity in IncomingDefinition.Activities(root))
            activity["version"] ??= 1;
        foreach (var connection in (root["connections"] as JsonArray ?? []).OfType<JsonObject>())
        {
            NormaliseEnd(connection, "source", "Done");
            NormaliseEnd(connection, "target", "In");
        }
    }

    /// <summary>In the flat form, an end is the id of its step, and its port is a separate property.</summary>
    private static void NormaliseEnd(JsonObject connection, string name, string defaultPort)
    {
        if (IncomingDefinition.Text(connection[name]) is { } step)
        {
            connection.Remove($"{name}Port", out var port);
            connection[name] = new JsonObject { ["activity"] = step, ["port"] = port };
        }
        if (connection[name] is JsonObject end)
            end["port"] ??= defaultPort;
    }
}
