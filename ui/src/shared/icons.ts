// The icons that pages name. The console alone shows them, so the phone does not load them.
export {
  Avatar, Bell, Calendar, ChatLineSquare, Coin, Collection, Connection, Cpu, DataAnalysis, FolderOpened, Guide, Histogram, Key, Link,
  MapLocation, Medal, Message, Monitor, Notebook, Odometer, OfficeBuilding, Phone, PieChart, Place, ScaleToOriginal, Search, SetUp, Timer,
  Unlock, Upload, View,
} from '@element-plus/icons-vue'
