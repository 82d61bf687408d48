using System.Text.Encodings.Web;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Operation;

/// <summary>Edits appsettings.json, however the operator has spelt and nested its keys.</summary>
internal sealed class SettingsFile
{
    private static readonly JsonSerializerOptions WriteOptions = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly string text;
    private readonly JsonObject root;

    public SettingsFile(string folder)
    {
        Folder = folder;
        text = File.Exists(Name) ? File.ReadAllText(Name) : "{}";
        root = Parse(JsonCommentHandling.Skip);
    }

    public string Folder { get; }

    public string Name => Path.Combine(Folder, "appsettings.json");

    /// <param name="value">null removes the setting</param>
    public void Set(string key, string? value)
    {
        var names = key.Split(':');
        var parent = root;
        while (names.Length > 1 && !parent.ContainsKey(string.Join(':', names)))
        {
            if (value is null && parent[names[0]] is null)
                return;
            parent = (parent[names[0]] ??= new JsonObject(root.Options)).AsObject();
            names = names[1..];
        }
        if (value is null)
            parent.Remove(string.Join(':', names));
        else
            parent[string.Join(':', names)] = value;
    }

    /// <summary>
    /// Saving loses comments, so an original with comments is kept as "appsettings.json.with-comments".
    /// </summary>
    public void Save()
    {
        if (HasComments())
            WritePrivate($"{Name}.with-comments", text);
        WritePrivate(Name, root.ToJsonString(WriteOptions) + "\n");
    }

    /// <summary>Replaces a file atomically. Only its owner and its group can read it.</summary>
    public static void WritePrivate(string file, string content)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;
        try
        {
            using (var part = File.Open($"{file}.part", options))
            {
                part.Write(System.Text.Encoding.UTF8.GetBytes(content));
                part.Flush(flushToDisk: true);
            }
            File.Move($"{file}.part", file, overwrite: true);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ConfigurationFaultException(
                $"Không ghi được {file}: {failure.Message}",
                $"{file} cannot be written: {failure.Message}",
                failure
            );
        }
    }

    private bool HasComments()
    {
        try
        {
            Parse(JsonCommentHandling.Disallow);
            return false;
        }
        catch (JsonException)
        {
            return true;
        }
    }

    private JsonObject Parse(JsonCommentHandling comments) =>
        JsonNode
            .Parse(
                text,
                new JsonNodeOptions { PropertyNameCaseInsensitive = true },
                new JsonDocumentOptions { CommentHandling = comments, AllowTrailingCommas = true }
            )!
            .AsObject();
}
