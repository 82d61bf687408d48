namespace Procedures.Api.Storage.Database;

/// <summary>How far a commit gets before it is reported.</summary>
public enum Replication
{
    /// <summary>There is one server, and nothing says that there should be more.</summary>
    None,

    /// <summary>A standby confirms every commit.</summary>
    Synchronous,

    /// <summary>A standby follows, but commits do not wait for it.</summary>
    Asynchronous,

    /// <summary>The settings name several servers, but the primary works alone.</summary>
    StandbyMissing,

    /// <summary>Commits wait for a standby that does not answer.</summary>
    Stalled,

    /// <summary>The server is a standby itself, and takes no writes.</summary>
    ReadOnly,
}
