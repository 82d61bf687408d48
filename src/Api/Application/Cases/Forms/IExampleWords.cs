using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Forms;

/// <summary>The demo's own names and texts, which only the host knows.</summary>
public interface IExampleWords
{
    /// <summary>Returns the form with natural words in place of the engine's placeholders.</summary>
    JsonElement Reword(JsonElement form, IEnumerable<Field> fields, CaseState state);
}
