namespace Procedures.Api.Storage.Schema;

/// <summary>The version of the stored data's format. The program opens databases and backups of this format and of every earlier one.</summary>
public static class DataFormat
{
    public const int Current = 27;
}
