// The icons that pages name. The console alone shows them, so the phone does not load them.
export {
  Avatar, Bell, Calendar, ChatLineSquare, Coin, Collection, Connection, Cpu, DataAnalysis, FolderOpened, Histogram, Key, Link,
  MapLocation, Medal, Monitor, Notebook, Odometer, OfficeBuilding, PieChart, Place, ScaleToOriginal, Search, SetUp, Timer, Unlock,
  Upload, View,
} from '@element-plus/icons-vue'
