namespace Procedures.Api.Storage.Database;

/// <summary>
/// What keeps the program from starting: a sentence that names the setting and says what to write. It is all that is printed; the host ends
/// the program with it before anything listens.
/// </summary>
public sealed class ConfigurationFaultException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>The same in both languages.</summary>
    public ConfigurationFaultException(string vi, string en, Exception? cause = null)
        : this($"{vi}\n{en}", cause) { }
}
