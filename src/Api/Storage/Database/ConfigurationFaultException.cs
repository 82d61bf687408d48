namespace Procedures.Api.Storage.Database;

/// <summary>
/// An error that stops the program from starting. The message names the setting and says what to write there. The host prints only this
/// message and exits before it listens on any port.
/// </summary>
public sealed class ConfigurationFaultException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>Takes the message in both languages.</summary>
    public ConfigurationFaultException(string vi, string en, Exception? cause = null)
        : this($"{vi}\n{en}", cause) { }
}
