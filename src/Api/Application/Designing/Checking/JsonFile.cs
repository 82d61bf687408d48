using System.Text;
using System.Text.RegularExpressions;
using Procedures.Api.Application.Shared;
using Procedures.Definitions;

namespace Procedures.Api.Application.Designing.Checking;

/// <summary>A JSON file that knows the line of each of its values.</summary>
public sealed partial class JsonFile
{
    private readonly byte[] bytes = [];

    /// <summary>Where each value begins, by its path: "$.root.activities[2].who".</summary>
    private readonly Dictionary<string, int> offsets = new(StringComparer.OrdinalIgnoreCase);

    /// <param name="options">what the file's own reader allows beyond plain JSON</param>
    public JsonFile(string path, JsonReaderOptions options = default)
    {
        Path = path;
        try
        {
            var text = UnicodeText.Read(File.OpenRead(path));
            Text = text ?? "";
            bytes = Encoding.UTF8.GetBytes(Text);
            Fault = text is null ? Error(1, "The file is not saved as UTF-8.") : Index(options);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Fault = Error(1, exception.Message);
        }
    }

    public string Path { get; }
    public string Text { get; } = "";

    /// <summary>Why the file is not valid JSON; null if it is.</summary>
    public FileProblem? Fault { get; }

    /// <summary>A problem at a path. If the file has no such value, the line is that of the nearest value around it.</summary>
    public FileProblem ReportProblem(string path, Severity severity, string message)
    {
        int offset;
        while (!offsets.TryGetValue(path, out offset) && path.LastIndexOfAny(['.', '[']) is > 0 and var last)
            path = path[..last];
        return new(Path, LineAt(offset), severity, message);
    }

    private FileProblem? Index(JsonReaderOptions options)
    {
        if (string.IsNullOrWhiteSpace(Text))
            return Error(1, "The file is empty.");
        var reader = new Utf8JsonReader(bytes, options);
        try
        {
            reader.Read();
            var repeated = IndexValue(ref reader, "$");
            // throws if something follows the value
            return repeated is null && !reader.Read() ? null : repeated;
        }
        catch (JsonException exception)
        {
            var reason = AdviceForProgrammers().Replace(exception.Message, "");
            return Error((int)(exception.LineNumber ?? 0) + 1, $"This is not valid JSON. {reason}");
        }
        catch (InvalidOperationException)
        {
            return Error(LineAt((int)reader.TokenStartIndex), "This text contains an incomplete Unicode character.");
        }
    }

    /// <summary>Returns an error if an object names a property twice.</summary>
    private FileProblem? IndexValue(ref Utf8JsonReader reader, string path)
    {
        offsets.TryAdd(path, (int)reader.TokenStartIndex);
        if (reader.TokenType == JsonTokenType.StartObject)
            return IndexProperties(ref reader, path);
        if (reader.TokenType == JsonTokenType.StartArray)
            return IndexItems(ref reader, path);
        // an escape is only checked when its text is read
        if (reader.ValueIsEscaped)
            reader.GetString();
        return null;
    }

    private FileProblem? IndexProperties(ref Utf8JsonReader reader, string path)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = reader.GetString()!;
            var offset = (int)reader.TokenStartIndex;
            if (!names.Add(name))
                return Error(LineAt(offset), $"The property “{name}” appears twice.");
            // Elsa wraps some lists, and paths leave the wrapper out
            var inner = name == "$values" ? path : $"{path}.{name}";
            offsets.TryAdd(inner, offset);
            reader.Read();
            if (IndexValue(ref reader, inner) is { } repeated)
                return repeated;
        }
        return null;
    }

    private FileProblem? IndexItems(ref Utf8JsonReader reader, string path)
    {
        for (var index = 0; reader.Read() && reader.TokenType != JsonTokenType.EndArray; index++)
            if (IndexValue(ref reader, $"{path}[{index}]") is { } repeated)
                return repeated;
        return null;
    }

    private int LineAt(int offset) => bytes.AsSpan(0, offset).Count((byte)'\n') + 1;

    private FileProblem Error(int line, string message) => new(Path, line, Severity.Error, message);

    [GeneratedRegex(
        @" (which is not supported in this mode|Change the reader options|LineNumber:).*",
        RegexOptions.Singleline
    )]
    private static partial Regex AdviceForProgrammers();
}
